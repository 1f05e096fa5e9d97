import { type ComponentProps, useRef } from 'react'

/** Returns a hidden file `input` for the caller to render, and a function that opens its dialog. */
export function useFileInput(
  onChoose: (file: File, ...others: File[]) => void,
  props?: Pick<ComponentProps<'input'>, 'accept' | 'multiple' | 'aria-label'>,
) {
  const ref = useRef<HTMLInputElement>(null)
  const onChange = ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    const [file, ...others] = currentTarget.files ?? []
    if (file !== undefined) onChoose(file, ...others)
    // Reset, so that choosing the same file again fires another change event.
    currentTarget.value = ''
  }
  return {
    input: <input {...props} ref={ref} type="file" hidden onChange={onChange} />,
    openFileDialog: () => ref.current?.click(),
  }
}

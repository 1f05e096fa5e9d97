import { createRequire } from 'node:module'
import { strFromU8, unzipSync } from 'fflate'

// jsdom comes without types.
const { JSDOM } = createRequire(import.meta.url)('jsdom')
const { DOMParser }: typeof globalThis = new JSDOM().window

/** Unzips a `.pptx` file. Throws if one of its XML parts is not well formed. */
export function readPowerPoint(file: Uint8Array) {
  const parts = unzipSync(file)
  const documents = new Map<string, Document>()
  for (const [path, bytes] of Object.entries(parts)) {
    if (!/\.(xml|rels)$/.test(path)) continue
    const xml = new DOMParser().parseFromString(strFromU8(bytes), 'text/xml')
    if (xml.documentElement.localName === 'parsererror') throw new Error(`${path} is not well formed`)
    documents.set(path, xml)
  }
  const find = (path: string, tag: string) => listTags(documents.get(path), tag)
  const slides = find('ppt/presentation.xml', 'p:sldIdLst')
    .flatMap((list) => [...list.children])
    .map((_, i) => {
      const path = `ppt/slides/slide${i + 1}.xml`
      const relationships = find(`ppt/slides/_rels/slide${i + 1}.xml.rels`, 'Relationship')
      const targets = relationships.map((it) => `${it.getAttribute('Target')}`)
      const pictures = find(path, 'p:pic').map((picture) => {
        const read = (tag: string, name: string) => listTags(picture, tag).at(-1)?.getAttribute(name)
        const target =
          targets[relationships.findIndex((it) => it.getAttribute('Id') === read('a:blip', 'r:embed'))]
        return {
          file: parts[target?.replace('..', 'ppt') ?? ''],
          altText: read('p:cNvPr', 'descr') ?? '',
          aspectRatio: Number(read('a:ext', 'cx')) / Number(read('a:ext', 'cy')),
        }
      })
      const title = find(path, 'p:sp').find(
        (shape) => listTags(shape, 'p:ph')[0]?.getAttribute('type') === 'title',
      )
      const notes = find(`ppt/notesSlides/notesSlide${i + 1}.xml`, 'p:txBody')[0]
      return {
        find: (tag: string) => find(path, tag),
        title: title?.textContent.trim(),
        paragraphs: find(path, 'a:p').map(({ textContent }) => textContent.trim()),
        notes: listTags(notes, 'a:p').map(({ textContent }) => textContent),
        links: targets.filter((target) => !target.startsWith('../')),
        pictures,
        /** The main picture, which comes after any legend. */
        picture: pictures.at(-1)?.file,
        altText: find(path, 'p:cNvPr')
          .map((it) => it.getAttribute('descr') ?? '')
          .join(''),
      }
    })
  const sections = find('ppt/presentation.xml', 'p14:section').map((it) => [
    it.getAttribute('name'),
    listTags(it, 'p14:sldId').length,
  ])
  return { slides, sections, problems: listProblems(Object.keys(parts), documents) }
}

const listTags = (parent: Document | Element | undefined, tag: string): Element[] => [
  ...(parent?.getElementsByTagName(tag) ?? []),
]

/** Lists the faults for which PowerPoint is known to offer a repair. */
function listProblems(paths: readonly string[], documents: ReadonlyMap<string, Document>): string[] {
  return [...documents].flatMap(([path, xml]) => {
    const values = (tag: string, name: string) => listTags(xml, tag).map((it) => `${it.getAttribute(name)}`)
    const internal = listTags(xml, 'Relationship').filter((it) => !it.hasAttribute('TargetMode'))
    const missing = [
      ...values('Override', 'PartName'),
      ...internal.map((it) => `${it.getAttribute('Target')}`),
    ]
      .map((target) => new URL(target, `file:///${path.replace('_rels/', '')}`).pathname.slice(1))
      .filter((target) => !paths.includes(target))
    const ids = values('p:cNvPr', 'id')
    const checks = {
      [`it refers to ${missing}`]: missing.length > 0,
      'two shapes have one ID': new Set(ids).size < ids.length,
      'a paragraph has properties after its start': listTags(xml, 'a:pPr').some(
        (it) => it.previousElementSibling,
      ),
      'a table is ragged': listTags(xml, 'a:tbl').some((table) =>
        listTags(table, 'a:tr').some((row) => row.children.length !== listTags(table, 'a:gridCol').length),
      ),
      'a size is not a whole number': [
        ...values('a:ext', 'cy'),
        ...values('a:rPr', 'sz'),
        ...values('a:pPr', 'marL'),
      ].some((size) => !/^(\d+|null)$/.test(size)),
    }
    return Object.entries(checks).flatMap(([problem, isFound]) => (isFound ? `${path}: ${problem}` : []))
  })
}

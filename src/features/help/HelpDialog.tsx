import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { LICENSES_URL } from '#services/licenses.ts'
import { uiStore } from '#services/ui-state/ui-store.ts'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { useMediaQuery } from '#ui/components/hooks/browser.ts'
import { Tabs } from '#ui/components/Tabs.tsx'
import { RingLegend } from '#ui/pictures/ring/RingLegend.tsx'
import { version } from '../../../package.json'
import { KeyboardShortcuts } from './KeyboardShortcuts.tsx'
import './help.css'

const HELP_TABS = [
  { id: 'help', label: t('Legend') },
  { id: 'shortcuts', label: t('Keyboard shortcuts') },
] as const

/**
 * The Help dialog, with one tab for the ring's legend and one for the keyboard shortcuts. It opens under two dialog
 * IDs, `help` and `shortcuts`, and starts on the tab with that ID. A touch screen gets only the legend, unless the user
 * asked for the shortcuts.
 */
export function HelpDialog() {
  const [firstTab] = useState<'help' | 'shortcuts'>(
    uiStore.getState().dialog === 'shortcuts' ? 'shortcuts' : 'help',
  )
  const [tab, setTab] = useState(firstTab)
  const isTouchScreen = useMediaQuery('(hover: none) and (pointer: coarse)')
  return (
    <DialogFrame title={t('Help')} shape={tab === 'help' ? 'small' : 'wide'} footer={<About />}>
      {isTouchScreen && firstTab === 'help' ? (
        <LegendPanel />
      ) : (
        <Tabs name={t('Help')} tabs={HELP_TABS} open={tab} onOpen={setTab}>
          {tab === 'help' ? <LegendPanel /> : <KeyboardShortcuts />}
        </Tabs>
      )}
    </DialogFrame>
  )
}

const LegendPanel = () => (
  <>
    <RingLegend />
    <section className="help-actions">
      <h3>{t('Change the cluster')}</h3>
      <ul>
        <li>{t('Drag a server to cut it off, or to move it across a partition.')}</li>
        <li>{t('Draw a line across links to cut them.')}</li>
        <li>{t('Drag the end of a timer’s arc to set the time left.')}</li>
        <li>
          {t('Drag a message to its recipient to deliver it, back to delay it, or off its link to drop it.')}
        </li>
      </ul>
      <p>{t('With a finger, touch and hold before you drag. A swipe changes nothing.')}</p>
      <p>
        {t(
          'On a slide or in a shared run, a mouse cuts only after you press C, and takes a message or timer only after you hold or select it.',
        )}
      </p>
      <p>
        {t(
          'Select a server, message or link to see its actions. They are also in its context menu, which the right mouse button or a long press opens.',
        )}
      </p>
    </section>
  </>
)

const About = () => (
  <p className="help-about">
    <span translate="no">Whitewater {version}</span>
    <a href={LICENSES_URL} target="_blank" rel="noreferrer">
      {t('Licenses')}
    </a>
  </p>
)

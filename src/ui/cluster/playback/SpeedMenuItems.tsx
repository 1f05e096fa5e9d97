import { ChevronRight } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { PLAYBACK_SLOWDOWNS } from '#core/scenario/scenario.ts'
import { AUTO_RATES, type RunState } from '#engine/client/run/state.ts'
import { setAutoSpeed, setFixedSpeed } from '#services/actions/playback.ts'
import { Menu, suppressShortcuts } from '../../components/DropdownMenu.tsx'
import { formatPlaybackSpeed } from '../../components/format.ts'
import { useRun, useRunState } from '../../hooks/run-context.ts'

/** The choices of playback speed: multiples of Auto, and fixed fractions of real time in a submenu. */
export function SpeedMenuItems() {
  const run = useRun()
  const current = useRunState(({ slowdown, autoRate }) => (slowdown === 'auto' ? autoRate : null))
  return (
    <>
      <Menu.RadioGroup value={current} onValueChange={(rate) => setAutoSpeed(run, rate)}>
        {AUTO_RATES.map((rate) => (
          <Menu.RadioItem key={rate} className="menu-item" value={rate} closeOnClick>
            {formatAutoRate(rate)}
            <Menu.RadioItemIndicator className="menu-indicator">✓</Menu.RadioItemIndicator>
            {rate === 1 && <small>{t('Waits at key events')}</small>}
          </Menu.RadioItem>
        ))}
      </Menu.RadioGroup>
      <Menu.Separator className="menu-separator" />
      <FixedSpeedSubmenu />
    </>
  )
}

function FixedSpeedSubmenu() {
  const run = useRun()
  const current = useRunState((state) => state.slowdown)
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className="menu-item">
        {t('Fixed speed')}
        <ChevronRight aria-hidden="true" />
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner className="menu-positioner" sideOffset={2} alignOffset={-5}>
          <Menu.Popup className="menu" onKeyDown={suppressShortcuts}>
            <Menu.RadioGroup value={current} onValueChange={(slowdown) => setFixedSpeed(run, slowdown)}>
              {PLAYBACK_SLOWDOWNS.map((slowdown) => (
                <Menu.RadioItem key={slowdown} className="menu-item" value={slowdown} closeOnClick>
                  {slowdown === 1 ? t('1× (real time)') : formatPlaybackSpeed(slowdown)}
                  <Menu.RadioItemIndicator className="menu-indicator">✓</Menu.RadioItemIndicator>
                </Menu.RadioItem>
              ))}
            </Menu.RadioGroup>
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  )
}

/** Names a run's speed: "Auto", a multiple of it such as "0.5×", or a fraction of real time such as "1/50×". */
export const formatRunSpeed = ({ slowdown, autoRate }: Pick<RunState, 'slowdown' | 'autoRate'>): string =>
  slowdown === 'auto' ? formatAutoRate(autoRate) : formatPlaybackSpeed(slowdown)

const formatAutoRate = (rate: number): string => (rate === 1 ? formatPlaybackSpeed('auto') : `${rate}×`)

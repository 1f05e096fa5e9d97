import { memo } from 'react'
import { formatNodeList } from '#content/narration/node-list.ts'
import { joinPhrases } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { buttonProps } from '../../../components/button-props.ts'
import { boxAround } from '../../common/geometry.ts'
import { formatRoundedPolygon } from '../layout/polygon.ts'
import type { LayoutLabel, RingLayout } from '../layout/ring-layout.ts'
import './sites.css'

const CORNER_RADIUS_PX = { outline: 16, name: 6 } as const
/** How far below the middle of a line its baseline lies. */
const BASELINE_OFFSET_EM = 0.35

interface Props {
  readonly layout: RingLayout
  /** The name of the selected site, if any. */
  readonly selected: string | null
}

/** Draws the area of each site, behind its servers. */
export const SiteOutlines = memo(function SiteOutlines({ layout, selected }: Props) {
  return layout.sites.map(({ name, servers, outline, isDisconnected }) => (
    <path
      key={`${name} ${servers}`}
      className="site-outline"
      data-selected={name === selected}
      data-disconnected={isDisconnected}
      d={formatRoundedPolygon(outline, CORNER_RADIUS_PX.outline)}
    />
  ))
})

/** Draws the name of each site and the latencies between sites. With `onPick`, the names are buttons. */
export const SiteLabels = memo(function SiteLabels({
  layout,
  selected,
  onPick,
}: Props & { readonly onPick: ((site: string) => void) | undefined }) {
  return (
    <>
      {layout.sites.map(({ name, servers, isDisconnected, label }) => (
        <g
          key={`${name} ${servers}`}
          className="site-label"
          data-disconnected={isDisconnected}
          aria-label={joinPhrases(
            servers.length === 0
              ? t('Site {site}, with no servers', { site: label.text })
              : t('Site {site}, with {servers}', { site: label.text, servers: formatNodeList(servers) }),
            isDisconnected && t('disconnected'),
          )}
          {...buttonProps(onPick && (() => onPick(name)), name === selected)}
        >
          <Label label={label} cornerRadius={CORNER_RADIUS_PX.name} />
        </g>
      ))}
      {layout.latencyLabels.map((label) => (
        <g key={label.description} className="site-latency">
          <title>{label.description}</title>
          <Label label={label} cornerRadius={label.height / 2} />
        </g>
      ))}
    </>
  )
})

function Label({ label, cornerRadius }: { label: LayoutLabel; cornerRadius: number }) {
  const { x, y, text, fontSize } = label
  return (
    <>
      <rect {...boxAround(label, label)} rx={cornerRadius} />
      <text x={x} y={y + BASELINE_OFFSET_EM * fontSize} style={{ fontSize }}>
        {text}
      </text>
    </>
  )
}

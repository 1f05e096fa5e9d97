import type { CSSProperties } from 'react'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { formatNodeList } from '#content/narration/node-list.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { GroupDiagram as Diagram, Group } from '#narrator/arguments/argument.ts'
import { termColor } from '../../components/format.ts'
import './group-diagram.css'

/** Draws the voters in a row, with a band around each group. The servers that two groups share are filled. */
export function GroupDiagram({ voters, groups }: Diagram) {
  const shared = voters.filter((id) => groups.filter(({ servers }) => servers.includes(id)).length > 1)
  const description = joinSentences(
    t('The voters are {servers}.', { servers: formatNodeList(voters.toSorted((a, b) => a - b)) }),
    ...groups.map(describeGroup),
    shared.length > 0 ? t('Both groups include {servers}.', { servers: formatNodeList(shared) }) : '',
  )
  return (
    <div className="group-diagram" role="img" aria-label={description}>
      {groups.map(({ label, servers, term, isExample }, i) => {
        const style = {
          gridColumn: `${voters.findIndex((id) => servers.includes(id)) + 1} / span ${servers.length}`,
          '--group-color': term === undefined ? undefined : termColor(term),
        } as CSSProperties
        return (
          // Groups are never reordered, so the index is a stable key.
          <div key={i} className="group-band" style={style} data-example={isExample}>
            <span>{formatClaim(label)}</span>
          </div>
        )
      })}
      {voters.map((id, i) => (
        <span
          key={id}
          className="group-voter"
          style={{ gridColumn: i + 1 }}
          data-shared={shared.includes(id) || undefined}
        >
          {formatNodeName(id)}
        </span>
      ))}
    </div>
  )
}

function describeGroup({ label, servers, isExample }: Group): string {
  const values = { label: formatClaim(label), servers: formatNodeList(servers) }
  return isExample
    ? t('One example of “{label}” is {servers}.', values)
    : t('The group “{label}” consists of {servers}.', values)
}

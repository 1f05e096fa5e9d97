import { CircleCheck, CloudOff } from 'lucide-react'
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { offlineStatusStore, saveAppOffline } from '#services/offline/offline.ts'
import './teach.css'

const LABELS = {
  unknown: '',
  saving: t(/* id: savingOffline */ 'Saving for offline use…'),
  saved: t(/* id: readyOffline */ 'Ready offline'),
  interrupted: t(/* id: offlineInterrupted */ 'Offline download interrupted. Retrying…'),
  storageFull: t(/* id: offlineStorageFull */ 'Not enough storage for offline use'),
  insecure: t(/* id: offlineNeedsHttps */ 'Offline use needs HTTPS, or a saved web page'),
  unsupported: t('Offline use is not available in this browser'),
}

/** Starts saving the app for offline use when the Teach page opens, and shows the progress or what went wrong. */
export function OfflineStatus() {
  const status = useStore(offlineStatusStore)
  useEffect(() => void saveAppOffline(), [])
  const hasIcon = status.kind !== 'saving' && status.kind !== 'unknown'
  const Icon = status.kind === 'saved' ? CircleCheck : CloudOff
  return (
    <p className="teach-offline">
      {status.kind === 'saving' && <progress value={status.progress} aria-label={LABELS.saving} />}
      {hasIcon && <Icon aria-hidden="true" />}
      <span role="status">{LABELS[status.kind]}</span>
    </p>
  )
}

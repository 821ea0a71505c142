/** Downloads the day's work to the phones of field staff, and deletes old copies from every device. */
import { watch } from 'vue'
import { eraseExpiredCopies } from '../api/copies'
import { afterPageLoads } from '../api/pageLoad'
import { wideScreen } from '../router/router'
import { account, hasRole } from '../session/session'

/** Lets the open page load first. */
const DOWNLOAD_DELAY_MS = 3000

/** Download the day's work to the phone of field staff, whichever page they open. */
function downloadDaysWork(): void {
  if (hasRole('grid_worker') || (hasRole('department') && !wideScreen.matches))
    import('../phone/prefetch').then(({ prefetchDay }) => prefetchDay(hasRole('grid_worker'))).catch(() => {})
}

const scheduleDownload = () => setTimeout(downloadDaysWork, DOWNLOAD_DELAY_MS)

void afterPageLoads().then(eraseExpiredCopies)
watch(account, scheduleDownload)
addEventListener('online', scheduleDownload)
// A phone's page stays open for days.
document.addEventListener('visibilitychange', () => {
  if (document.visibilityState === 'visible') void eraseExpiredCopies().then(downloadDaysWork)
})

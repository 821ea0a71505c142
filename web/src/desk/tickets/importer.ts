import { ref, shallowRef } from 'vue'
import { api, download } from '../../api/client'
import { url } from '../../api/routes'
import type { SheetReport } from '../../api/types'
import { t } from '../../case/tickets/words'
import { useForm } from '../../forms/form'
import { uuid } from '../../lib/uuid'
import { buildUpload, UPLOAD, type ImportSource } from '../imports/flow/source'

export type ImportKind = 'tickets' | 'history'

/** Download a file of tickets again, with the results in its rows. Throws: Problem, Unreachable. */
export const downloadResults = (source: ImportSource): Promise<void> =>
  download(
    '/city-tickets/results',
    { body: buildUpload(source), ...UPLOAD },
    `${t.resultsOf(source.file.name.replace(/\.\w+$/, ''))}.xlsx`,
  )

/** Download the results of the tickets that were imported on a day. Throws: Problem, Unreachable. */
export const downloadResultsForDay = (on: string): Promise<void> =>
  download(url('/city-tickets/results', { on }), UPLOAD, `${t.resultsOf(`12345-${on}`)}.xlsx`)

/** Add the report of one request to the running total of an import. */
function mergeReports(total: SheetReport | undefined, part: SheetReport): SheetReport {
  const created = part.new! + (total?.new ?? 0)
  const earlierPhoneFaults = total?.faults!.filter(({ cause }) => cause === 'phone') ?? []
  return {
    ...part,
    new: created,
    rescheduled: (part.rescheduled ?? 0) + (total?.rescheduled ?? 0),
    updated: (part.updated ?? 0) + (total?.updated ?? 0),
    warnings: total?.warnings ?? part.warnings ?? [],
    known: part.rows - created - part.faulty! - part.left!,
    faults: [...earlierPhoneFaults, ...part.faults!],
    returned: [...(total?.returned ?? []), ...(part.returned ?? [])],
    linked: [...(total?.linked ?? []), ...(part.linked ?? [])],
    dangers: [...(total?.dangers ?? []), ...part.dangers!],
  }
}

/** Check a spreadsheet, map its columns, and import it. The file is not stored on the device. */
export function useSheetImport(kind: ImportKind) {
  const source = shallowRef<ImportSource>()
  const report = shallowRef<SheetReport>()
  const isImported = ref(false)
  /** Holds the file's name during an import, so that an interruption can be reported after a reload. */
  const unfinished = useForm({ draft: `import ${kind}`, initial: { name: '' } })
  let importId = ''

  function upload({ dryRun, start = 0 }: { dryRun: boolean; start?: number | undefined }): Promise<SheetReport> {
    const fields = { dry_run: dryRun }
    return kind === 'tickets'
      ? api.post('/city-tickets/imports', buildUpload(source.value!, fields), UPLOAD)
      : api.post('/history/imports', buildUpload(source.value!, { ...fields, start, import_id: importId }), UPLOAD)
  }

  async function check(next: ImportSource): Promise<void> {
    if (next.file !== source.value?.file || next.sheet !== report.value?.match?.sheet) importId = uuid()
    report.value = undefined
    source.value = next
    isImported.value = false
    report.value = await upload({ dryRun: true })
  }

  /** Import every row. A long file takes several requests; each response says how many rows are left. */
  async function importAll(): Promise<void> {
    // A resumed import keeps the dangers and warnings of the rows already imported.
    let total = report.value?.left ? report.value : undefined
    unfinished.values.name = source.value!.file.name
    do {
      const part = await upload({ dryRun: false, start: total?.next_start })
      total = mergeReports(total, part)
      report.value = total
    } while (total.left)
    isImported.value = true
    unfinished.reset()
  }

  return { source, report, isImported, unfinished, check, importAll }
}

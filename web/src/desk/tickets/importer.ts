import { reactive, ref, shallowRef } from 'vue'
import { api, download } from '../../api/client'
import { url } from '../../api/routes'
import type { SheetReport } from '../../api/types'
import { t } from '../../case/tickets/words'
import { useForm } from '../../forms/form'
import { uuid } from '../../lib/uuid'

export type ImportKind = 'tickets' | 'history'
const UPLOAD_TIMEOUT_S = 180

function buildUpload(file: File, fields: Record<string, unknown>): FormData {
  const body = new FormData()
  for (const [name, value] of Object.entries(fields))
    body.append(name, typeof value === 'string' ? value : JSON.stringify(value))
  body.append('file', file)
  return body
}

/** Download a file of tickets again, with the results in its rows. Throws: Problem, Unreachable. */
export const downloadResults = (file: File, columns: object): Promise<void> =>
  download(
    '/city-tickets/results',
    { body: buildUpload(file, { columns }), timeoutS: UPLOAD_TIMEOUT_S },
    `${t.resultsOf(file.name.replace(/\.\w+$/, ''))}.xlsx`,
  )

/** Download the results of the tickets that were imported on a day. Throws: Problem, Unreachable. */
export const downloadResultsForDay = (on: string): Promise<void> =>
  download(url('/city-tickets/results', { on }), { timeoutS: UPLOAD_TIMEOUT_S }, `${t.resultsOf(`12345-${on}`)}.xlsx`)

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
    dangers: [...(total?.dangers ?? []), ...part.dangers!],
  }
}

/** Check a spreadsheet, map its columns and places, and import it. The file is not stored on the device. */
export function useSheetImport(kind: ImportKind) {
  const file = shallowRef<File>()
  const report = shallowRef<SheetReport>()
  const isImported = ref(false)
  const mapping = reactive({ columns: {} as Record<string, string>, grids: {} as Record<string, string> })
  /** Holds the file's name during an import, so that an interruption can be reported after a reload. */
  const unfinished = useForm({ draft: `import ${kind}`, initial: { name: '' } })
  let importId = ''
  const unplacedRows = () => report.value?.faults?.filter(({ cause }) => cause === 'place') ?? []

  function upload({ dryRun, start = 0 }: { dryRun: boolean; start?: number | undefined }): Promise<SheetReport> {
    const common = { columns: mapping.columns, dry_run: dryRun }
    const options = { timeoutS: UPLOAD_TIMEOUT_S }
    return kind === 'tickets'
      ? api.post(
          '/city-tickets/imports',
          buildUpload(file.value!, { ...common, grids: dryRun ? {} : mapping.grids }),
          options,
        )
      : api.post('/history/imports', buildUpload(file.value!, { ...common, start, import_id: importId }), options)
  }

  async function check(): Promise<void> {
    report.value = await upload({ dryRun: true })
    isImported.value = false
  }

  async function openFile(picked: File): Promise<void> {
    const earlier = picked.name === file.value?.name ? unplacedRows() : []
    const { grids } = mapping
    report.value = undefined
    Object.assign(mapping, { columns: {}, grids: {} })
    importId = uuid()
    // Copy the file, so that saving it again cannot change it between the check and the import.
    file.value = new File([await picked.arrayBuffer()], picked.name)
    await check()
    // Rows shift in a corrected file, so carry the selected grids over by address, where that is unambiguous.
    for (const { row, address } of unplacedRows()) {
      const [grid, ...others] = new Set(earlier.filter(each => each.address === address).map(each => grids[each.row]))
      if (address && grid && !others.length) mapping.grids[row] = grid
    }
  }

  /** Read a field from the column with this heading, taking the column away from any other field. */
  async function mapColumn(field: string, heading: string): Promise<void> {
    const others = Object.entries(report.value!.columns).filter(([, each]) => !heading || each !== heading)
    mapping.columns = {
      ...Object.fromEntries(others.filter(([name, each]) => each || name in mapping.columns)),
      [field]: heading,
    }
    await check()
  }

  /** Import every row. A long file takes several requests; each response says how many rows are left. */
  async function importAll(): Promise<void> {
    // A resumed import keeps the dangers and warnings of the rows already imported.
    let total = report.value?.left ? report.value : undefined
    unfinished.values.name = file.value!.name
    do {
      const part = await upload({ dryRun: false, start: total?.next_start })
      total = mergeReports(total, part)
      report.value = total
    } while (total.left)
    isImported.value = true
    unfinished.reset()
  }

  return { file, report, isImported, mapping, unfinished, openFile, mapColumn, importAll }
}

import { reactive, ref, shallowRef } from 'vue'
import { api, download } from '../../api/client'
import { url } from '../../api/routes'
import type { SheetReport } from '../../api/types'
import { t } from '../../case/tickets/words'
import { draft } from '../../forms/legacyDraft'
import { uuid } from '../../lib/uuid'

export type Kind = 'tickets' | 'history'
const UPLOAD_S = 180

function formOf(file: File, fields: Record<string, unknown>): FormData {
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
    { body: formOf(file, { columns }), timeoutS: UPLOAD_S },
    `${t.resultsOf(file.name.replace(/\.\w+$/, ''))}.xlsx`,
  )

/** Download the results of the tickets that were imported on a day. Throws: Problem, Unreachable. */
export const downloadResultsOf = (on: string): Promise<void> =>
  download(url('/city-tickets/results', { on }), { timeoutS: UPLOAD_S }, `${t.resultsOf(`12345-${on}`)}.xlsx`)

/** A spreadsheet on its way in: checked, its columns and places put right, imported. It is not stored on the device. */
export function useSheet(kind: Kind) {
  const file = shallowRef<File>()
  const report = shallowRef<SheetReport>()
  const isImported = ref(false)
  const chosen = reactive({ columns: {} as Record<string, string>, grids: {} as Record<string, string> })
  /** The name of a file whose import has begun and not ended. It outlasts a closed page. */
  const begun = draft(`import ${kind}`, { name: '' }, [])
  let importId = ''
  const unplaced = () => report.value?.faults?.filter(({ cause }) => cause === 'place') ?? []

  function send(dryRun: boolean, start = 0): Promise<SheetReport> {
    const common = { columns: chosen.columns, dry_run: dryRun }
    const options = { key: uuid(), timeoutS: UPLOAD_S }
    return kind === 'tickets'
      ? api.post('/city-tickets/imports', {
          ...options,
          body: formOf(file.value!, { ...common, grids: dryRun ? {} : chosen.grids }),
        })
      : api.post('/history/imports', {
          ...options,
          body: formOf(file.value!, { ...common, start, import_id: importId }),
        })
  }

  async function check(): Promise<void> {
    report.value = await send(true)
    isImported.value = false
  }

  async function open(picked: File): Promise<void> {
    const earlier = picked.name === file.value?.name ? unplaced() : []
    const { grids } = chosen
    report.value = undefined
    Object.assign(chosen, { columns: {}, grids: {} })
    importId = uuid()
    // A copy: what is imported is what was checked, even if the file is saved again meanwhile.
    file.value = new File([await picked.arrayBuffer()], picked.name)
    await check()
    // Rows move when a file is corrected, so a picked grid follows its address, if that had only one.
    for (const { row, address } of unplaced()) {
      const [grid, ...others] = new Set(earlier.filter(each => each.address === address).map(each => grids[each.row]))
      if (address && grid && !others.length) chosen.grids[row] = grid
    }
  }

  async function choose(field: string, heading: string): Promise<void> {
    const others = Object.entries(report.value!.columns).filter(([, each]) => !heading || each !== heading)
    chosen.columns = {
      ...Object.fromEntries(others.filter(([name, each]) => each || name in chosen.columns)),
      [field]: heading,
    }
    await check()
  }

  /** A long file takes several requests, each of which says what is left. */
  async function importAll(): Promise<void> {
    // An import that broke off keeps the dangers and warnings of the rows that it has taken.
    let before = report.value?.left ? report.value : undefined
    begun.fields.value.name = file.value!.name
    do {
      const part = await send(false, before?.next_start)
      const made = part.new! + (before?.new ?? 0)
      const uncalled = before?.faults!.filter(({ cause }) => cause === 'phone') ?? []
      before = {
        ...part,
        new: made,
        rescheduled: (part.rescheduled ?? 0) + (before?.rescheduled ?? 0),
        updated: (part.updated ?? 0) + (before?.updated ?? 0),
        warnings: before?.warnings ?? part.warnings ?? [],
        known: part.rows - made - part.faulty! - part.left!,
        faults: [...uncalled, ...part.faults!],
        dangers: [...(before?.dangers ?? []), ...part.dangers!],
      }
      report.value = before
    } while (before.left)
    isImported.value = true
    begun.clear()
  }

  return { file, report, isImported, chosen, begun, open, choose, importAll }
}

type UnplacedRow = { row: number; address?: string }

/** Return the target row, plus the rows with the same address that have no grid yet. */
export const rowsToPlaceTogether = (
  target: UnplacedRow,
  rows: UnplacedRow[],
  grids: Record<string, string>,
): UnplacedRow[] =>
  rows.filter(({ row, address }) => row === target.row || (address && address === target.address && !grids[row]))

/** Return the rows that share the target's address but not its grid. */
export const rowsWithDifferentGrid = (
  target: UnplacedRow,
  rows: UnplacedRow[],
  grids: Record<string, string>,
): UnplacedRow[] =>
  rows.filter(({ row, address }) => address && address === target.address && grids[row] !== grids[target.row])

type Unplaced = { row: number; address?: string }

/** Return a row, and those with its address that have no grid yet: a later choice corrects one row alone. */
export const placedWith = (one: Unplaced, all: Unplaced[], grids: Record<string, string>): Unplaced[] =>
  all.filter(({ row, address }) => row === one.row || (address && address === one.address && !grids[row]))

/** Return the rows that have the address of one, but another grid. */
export const placedOtherwise = (one: Unplaced, all: Unplaced[], grids: Record<string, string>): Unplaced[] =>
  all.filter(({ row, address }) => address && address === one.address && grids[row] !== grids[one.row])

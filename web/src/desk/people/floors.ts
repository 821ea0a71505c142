/** `1203`, `1203A` and `12-03` are on the twelfth floor, `-101` and `B101` on none that can be told. */
const DOOR_NUMBER = /^(?:[a-z]+ )?(\d{1,2})-?\d\d\D*$/i

/** Arrange a doorway's doors by floor, the top one first. Doors whose names tell no floor come last, as floor 0. */
export function groupByFloor<Door extends { name: string }>(doors: Door[]): { floor: number; doors: Door[] }[] {
  const floorOf = ({ name }: Door) => Number(DOOR_NUMBER.exec(name)?.[1] ?? 0)
  const sorted = [...doors].sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
  return [...new Set(doors.map(floorOf))]
    .sort((a, b) => b - a)
    .map(floor => ({ floor, doors: sorted.filter(door => floorOf(door) === floor) }))
}

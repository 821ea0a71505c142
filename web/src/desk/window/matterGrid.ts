import { computed, shallowRef, type Ref } from 'vue'
import type { PlaceView } from '../../api/types'
import { gridOf, resolveGrid, type Place } from '../../place/place'

/** Work out a matter's grid from the selected place, the caller's home and the places in its text. */
export function useMatterGrid(values: { text: string; place: Place }, callersGrid: Readonly<Ref<string | null>>) {
  const mentionedPlaces = shallowRef<readonly PlaceView[]>([])
  const mentionedGrids = computed(() => [...new Set(mentionedPlaces.value.map(gridOf))])
  /** The grid of the selected place, or that place itself if it is wider than a grid. */
  const chosenArea = computed(() => resolveGrid(values.place) ?? values.place.grid)
  /** The caller's home grid, used unless a place is selected or the text mentions another grid. */
  const fallbackGrid = computed(() => {
    const isElsewhere = mentionedPlaces.value.length > 0 && !mentionedGrids.value.includes(callersGrid.value)
    return chosenArea.value || isElsewhere ? null : callersGrid.value
  })
  const onlyMentionedGrid = computed(() => (mentionedGrids.value.length === 1 ? mentionedGrids.value[0]! : null))
  /** The matter's grid: that of the selected place, else the caller's, else the only one that the text mentions. */
  const grid = computed(() => chosenArea.value ?? fallbackGrid.value ?? onlyMentionedGrid.value)

  /** Find the places in the text. A fast clerk may submit before `PlaceSuggestions` has done so. */
  async function findMentionedPlaces() {
    const { findPlacesInText } = await import('../../place/placesInText')
    const { text, place } = values
    mentionedPlaces.value = await findPlacesInText({ text, address: place.address, near: callersGrid.value })
  }

  return { grid, fallbackGrid, mentionedPlaces, findMentionedPlaces }
}

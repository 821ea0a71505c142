import { defineAsyncComponent } from 'vue'
import { words } from '../words/words'

/** The map, loaded lazily. Offline, a message takes its place. */
export const PlaceMap = defineAsyncComponent({
  loader: () => import('./PlaceMap.vue'),
  errorComponent: () => words.noMapNow,
})

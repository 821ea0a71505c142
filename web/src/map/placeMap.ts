import { defineAsyncComponent } from 'vue'
import { words } from '../words/words'

/** The map, whose code only those load who open one; without a network there may be none. */
export const PlaceMap = defineAsyncComponent({
  loader: () => import('./PlaceMap.vue'),
  errorComponent: () => words.noMapNow,
})

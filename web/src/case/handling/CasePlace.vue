<script setup lang="ts">
import { MapPin } from '@lucide/vue'
import { computed, ref, shallowRef, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { refreshAll } from '../../api/query'
import { url } from '../../api/routes'
import type { CaseView } from '../../api/types'
import { placeLabel, UNKNOWN_PLACE } from '../../district/placeLabel'
import { preloadComponent } from '../../lib/preload'
import { findPlace } from '../../place/place'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'
import { t } from './words'

/** Shows the place of a case that is unclassified or has no grid, and lets staff change it. */
const { view } = defineProps<{ view: CaseView }>()
const CasePlaceFinder = preloadComponent(() => import('../../place/CasePlaceFinder.vue'))

const isOpen = ref(false)
const sending = useAction()
const shownCode = computed(() => view.mention?.code ?? view.building?.code ?? view.grid)
/** The place before the last change, for the undo button. */
const formerCode = shallowRef<string>()
const isShown = computed(
  () =>
    view.state === 'reported' ||
    view.grid === view.community ||
    !!(view.mention ?? view.narrowed_from ?? formerCode.value),
)
const source = computed(() => {
  const { mention, title } = view
  if (!mention) return undefined
  // Old cases can have a guessed grid, which has no position in the address.
  if (mention.source === 'address' && !mention.end) return undefined
  const isInTitle = mention.source === 'text' && title && mention.end <= [...view.text.split('\n')[0]!].length
  return t.foundIn[isInTitle ? 'title' : mention.source]
})
const within = computed(() => (hasRole('dispatcher') ? null : (view.narrowed_from ?? view.grid)))

function move(code: string, reason: string, undoTo?: string) {
  if (code === shownCode.value && !view.mention) isOpen.value = false
  else
    void sending.run(async () => {
      // Clear the address if it names a flat in the former building.
      const building = { building: code, ...(view.household && { address: '' }) }
      const to = findPlace(code)?.tier === 'building' ? building : { grid: code }
      await api.post(url('/cases/{case_id}/place', { case_id: view.case_id }), { ...to, reason })
      formerCode.value = undoTo
      refreshAll()
    })
}
// The dialog blocks shortcuts. Keep it open until the case has reloaded, so that none acts on the old version.
watch(
  () => view.version,
  () => {
    if (sending.busy || formerCode.value) isOpen.value = false
  },
)

useKeys(() => (isShown.value ? [{ keys: ['g'], name: () => t.changePlace, handler: () => (isOpen.value = true) }] : []))
</script>

<template>
  <div v-if="isShown" class="case-place unprinted" role="group" :aria-label="t.place">
    <p>
      <strong>{{ t.place }}</strong>
      <span v-if="source" class="soft">{{ source }}</span>
    </p>
    <div class="wrap">
      <button type="button" class="button opens" aria-haspopup="dialog" @click="isOpen = true">
        <MapPin aria-hidden="true" />
        <span class="name" :class="{ unknown: shownCode === UNKNOWN_PLACE }">{{ placeLabel(shownCode) }}</span>
        <span class="soft">{{ t.change }}</span>
        <KeyCap of="g" />
      </button>
      <button v-if="formerCode" type="button" class="button plain" @click="move(formerCode, t.placeUndone)">
        {{ t.undo }}
      </button>
    </div>
    <ErrorMessage v-if="!isOpen" :error="sending.error" />
    <Sheet v-model="isOpen" :title="t.changePlace">
      <ErrorMessage :error="sending.error" />
      <!-- The words of a confidential report must not reach the department by way of the address. -->
      <CasePlaceFinder
        :found="view.mention?.code"
        :within="within"
        :with-buildings="!view.confidential"
        @chosen="move($event.key, t.placeChosen, shownCode)"
      />
    </Sheet>
  </div>
</template>

<style scoped>
.case-place {
  display: grid;
  align-content: start;
  gap: var(--gap-2);
}
p {
  display: flex;
  align-items: baseline;
  gap: var(--gap-2);
}
.opens {
  flex: 0 1 21rem;
  font-weight: 400;
  text-align: left;
}
.name {
  flex: 1;
  font-weight: 600;
}
.unknown {
  color: var(--lantern);
}
</style>

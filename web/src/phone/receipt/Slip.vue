<script setup lang="ts">
import { computed } from 'vue'
import type { CaseView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import { placeLabel } from '../../district/placeLabel'
import type { Entry } from '../../storage/store'
import { formatDateTime } from '../../time/format'
import { words } from '../../words/words'
import { anonymousPath, pathAhead } from './path'
import Path from './Path.vue'
import { t } from './words'

/** Shows a delivered report's next steps and its content. The phone's copy is shown until the case has loaded. */
const { entry, view } = defineProps<{ entry: Entry | undefined; view: CaseView | null }>()

const isAnonymous = computed(() => !!entry?.body.anonymous)
const steps = computed(() => {
  if (isAnonymous.value) return anonymousPath(!!entry!.isDanger)
  return view ? pathAhead(view, nameOfCode(view.lead)) : []
})
const text = computed(() => entry?.body.text ?? view?.text)
const picture = computed(() => entry?.attachments.find(({ preview }) => preview)?.preview)
const facts = computed(() => {
  const at = view?.reported_at ?? entry?.keptAt
  const all = [
    [words.number, view?.number ?? entry?.number],
    [t.place, view && (view.address || placeLabel(view.grid))],
    [t.time, at && formatDateTime(at)],
    [t.state, view && !steps.value.length && words.states[view.state]],
  ]
  return all.filter(([, value]) => value) as string[][]
})
</script>

<template>
  <div class="card">
    <Path v-if="steps.length" :steps="steps" class="path" />
    <div v-if="text || picture" class="sent">
      <p class="user-text">{{ text }}</p>
      <img v-if="picture" :src="picture" alt="" />
    </div>
    <dl>
      <template v-for="[name, value] in facts" :key="name">
        <dt class="soft">{{ name }}</dt>
        <dd>{{ value }}</dd>
      </template>
    </dl>
  </div>
</template>

<style scoped>
.path {
  margin: 0 calc(-1 * var(--gap-4));
  padding: 0 var(--gap-4) var(--gap-4);
  border-bottom: 1px dashed var(--line);
}
.sent {
  display: flex;
  align-items: center;
  gap: var(--gap-3);
}
.sent p {
  display: -webkit-box;
  flex: 1;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 4;
}
img {
  width: 3.5rem;
  height: 3.5rem;
  border-radius: var(--round);
  object-fit: cover;
}
dl {
  display: grid;
  align-items: baseline;
  gap: var(--gap-2) var(--gap-6);
  grid-template-columns: auto minmax(0, 1fr);
}
</style>

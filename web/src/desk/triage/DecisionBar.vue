<script setup lang="ts">
import { computed } from 'vue'
import type { Suggestion, TriagePage } from '../../api/types'
import KeyCap from '../../ui/KeyCap.vue'
import { named } from '../../words/words'
import { t } from './words'

/** What can be decided about the open report, or about those that are selected. */
const props = defineProps<{
  suggestions: readonly Suggestion[]
  names: TriagePage['names']
  selected: number
  canSplit: boolean
  canAsk: boolean
  /** The name of the lead department, if the dispatcher has chosen one. */
  lead: string
}>()
const emit = defineEmits<{
  classify: [category: string]
  choose: []
  chooseLead: []
  merge: []
  findMain: []
  ask: []
  split: []
  refuse: []
  clear: []
}>()

const LIKELY_SHARE = 0.5
const isLikely = computed(() => (props.suggestions[0]?.share ?? 0) >= LIKELY_SHARE)
</script>

<template>
  <footer>
    <p v-if="selected" class="chosen" role="status">{{ t.selected(selected) }} <button type="button" class="button plain" @click="emit('clear')">{{ t.clear }} <KeyCap of="escape" /></button></p>
    <div class="likely" role="group" :aria-label="t.suggested">
      <button v-for="(each, index) in suggestions" :key="each.category" type="button" class="button" :class="{ main: isLikely && !index }" :title="t.suggestedHow" @click="emit('classify', each.category)">
        <span>{{ named(names, each.category) }}<small>{{ t.goesTo(lead || named(names, each.lead)) }}</small></span> <KeyCap :of="`${index + 1}`" />
      </button>
      <button type="button" class="button" :class="{ main: !isLikely }" @click="emit('choose')">{{ suggestions.length ? t.more : t.choose }} <KeyCap of="enter" /></button>
    </div>
    <div class="others">
      <button type="button" class="button plain" @click="emit('chooseLead')">{{ lead ? t.ledBy(lead) : t.chooseLead }} <KeyCap of="l" /></button>
      <button v-if="selected > 1" type="button" class="button plain" @click="emit('merge')">{{ t.mergeSelected }} <KeyCap of="m" /></button>
      <button type="button" class="button plain" @click="emit('findMain')">{{ t.findMain }}</button>
      <button v-if="canSplit" type="button" class="button plain" @click="emit('split')">{{ t.split }} <KeyCap of="s" /></button>
      <button v-if="canAsk" type="button" class="button plain" @click="emit('ask')">{{ t.ask }} <KeyCap of="a" /></button>
      <button type="button" class="button plain" @click="emit('refuse')">{{ t.refuse }} <KeyCap of="r" /></button>
    </div>
  </footer>
</template>

<style scoped>
footer {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-2) var(--gap-4);
  padding: var(--gap-3) var(--gap-8);
  border-top: 1px solid var(--line);
  background: var(--paper);
}
.chosen {
  width: 100%;
  color: var(--river-deep);
  font-weight: 600;
}
.likely,
.others {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.likely .button {
  min-height: 3rem;
  text-align: left;
}
small {
  display: block;
  font-size: var(--size-s);
  font-weight: 400;
}
.others .button {
  padding: 0 var(--gap-2);
}
@media (max-width: 59.99rem) {
  footer {
    position: sticky;
    bottom: 0;
  }
}
@media (max-width: 47.99rem) {
  /* On a phone it would cover the report. */
  footer {
    position: static;
    padding-inline: var(--gap-4);
  }
}
</style>

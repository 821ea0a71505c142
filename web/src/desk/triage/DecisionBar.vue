<script lang="ts">
import { computed, ref } from 'vue'
import { allows } from '../../api/steps'
import type { CaseView } from '../../api/types'
import { t as confidentialWords } from '../../case/confidential/words'
import { procedureOf } from '../../district/procedures/procedureOf'
import { preloadComponent } from '../../lib/preload'
import ActionMenu from '../../ui/ActionMenu.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import { named } from '../../words/words'
import type { DialogName } from './DecisionDialogs.vue'
import { useTriage } from './state'
import { t } from './words'

// Preloaded with the page, because a dispatcher types on as soon as a key opens a dialog.
const DecisionDialogs = preloadComponent(() => import('./DecisionDialogs.vue'))
</script>

<script setup lang="ts">
/** The buttons and shortcuts that decide the open report, or the selected ones. */
const { view } = defineProps<{ view: CaseView | undefined }>()
const emit = defineEmits<{ classify: [category: string]; markConfidential: [] }>()
const { queue, selection, decisions, merge } = useTriage()

const MIN_CONFIDENCE = 0.02
const HIGH_CONFIDENCE = 0.5
const suggestions = computed(() => {
  const report = decisions.targets.find(target => target === queue.currentReport) ?? decisions.targets[0]
  // An unlikely complaint is shown too, because any other category lets the accused read the report.
  return (
    report?.suggestions?.filter(
      each => each.share >= MIN_CONFIDENCE || procedureOf({ category: each.category }) === 'complaint',
    ) ?? []
  )
})
const isConfident = computed(() => (suggestions.value[0]?.share ?? 0) >= HIGH_CONFIDENCE)
const canSplit = computed(() => !selection.ids.size && !!view && allows(view, 'split'))
const canAsk = computed(() => !!selection.ids.size || !view?.anonymous)
const canMarkConfidential = computed(
  () => !selection.ids.size && view && !view.confidential && allows(view, 'mark_confidential'),
)

const dialog = ref<DialogName | null>(null)

function openDialog(name: DialogName, isAllowed = true) {
  if (isAllowed && decisions.targets.length) dialog.value = name
}

function acceptSuggestion(digit: string) {
  const suggestion = suggestions.value[Number(digit) - 1]
  if (suggestion) emit('classify', suggestion.category)
}

function startMerge() {
  if (decisions.targets.length > 1) merge.previewedReports = decisions.targets
  else if (merge.similarCases.length) void merge.intoSimilar()
  else openDialog('mainCase')
}

useKeys([
  { keys: ['1', '2', '3'], name: () => t.takeSuggestion, handler: acceptSuggestion },
  { keys: ['enter', 'c'], name: () => t.more, handler: () => openDialog('category') },
  { keys: ['m'], name: () => t.merge, handler: startMerge },
  { keys: ['n'], name: () => t.nextSimilar, handler: merge.nextSimilar },
  { keys: ['a'], name: () => t.ask, handler: () => openDialog('question', canAsk.value) },
  { keys: ['r'], name: () => t.refuse, handler: () => openDialog('refusal') },
  { keys: ['s'], name: () => t.split, handler: () => openDialog('split', canSplit.value) },
  { keys: ['l'], name: () => t.chooseLead, handler: () => openDialog('lead') },
])
</script>

<template>
  <footer class="wrap">
    <p v-if="selection.ids.size" class="chosen" role="status">
      {{ t.selected(selection.ids.size) }}
      <button type="button" class="button plain" @click="selection.ids.clear()">
        {{ t.clear }}
        <KeyCap of="escape" />
      </button>
    </p>
    <div class="likely wrap" role="group" :aria-label="t.suggested">
      <button
        v-for="(suggestion, index) in suggestions"
        :key="suggestion.category"
        type="button"
        class="button"
        :class="{ main: isConfident && !index }"
        :title="t.suggestedHow"
        @click="emit('classify', suggestion.category)"
      >
        <span>
          {{ named(queue.names, suggestion.category) }}
          <small>{{ t.goesTo(decisions.lead?.name ?? named(queue.names, suggestion.lead)) }}</small>
        </span>
        <KeyCap :of="`${index + 1}`" />
      </button>
      <button type="button" class="button" :class="{ main: !isConfident }" @click="openDialog('category')">
        {{ suggestions.length ? t.more : t.choose }}
        <KeyCap of="enter" />
      </button>
    </div>
    <div class="others wrap">
      <button v-if="decisions.lead" type="button" class="button plain" @click="openDialog('lead')">
        {{ t.ledBy(decisions.lead.name) }}
        <KeyCap of="l" />
      </button>
      <button v-if="selection.ids.size > 1" type="button" class="button plain" @click="startMerge">
        {{ t.mergeSelected }}
        <KeyCap of="m" />
      </button>
      <button v-if="canAsk" type="button" class="button plain" @click="openDialog('question')">
        {{ t.ask }}
        <KeyCap of="a" />
      </button>
      <ActionMenu>
        <button type="button" class="button" @click="openDialog('lead')">
          {{ t.chooseLead }}
          <KeyCap of="l" />
        </button>
        <button type="button" class="button" @click="openDialog('mainCase')">{{ t.findMain }}</button>
        <button v-if="canSplit" type="button" class="button" @click="openDialog('split')">
          {{ t.split }}
          <KeyCap of="s" />
        </button>
        <button v-if="canMarkConfidential" type="button" class="button" @click="emit('markConfidential')">
          {{ confidentialWords.mark }}
        </button>
        <button type="button" class="button" @click="openDialog('refusal')">
          {{ t.refuse }}
          <KeyCap of="r" />
        </button>
      </ActionMenu>
    </div>
  </footer>
  <DecisionDialogs v-model="dialog" :view="view" @classify="emit('classify', $event)" />
</template>

<style scoped>
footer {
  padding: var(--gap-3) var(--gap-8);
  border-top: 1px solid var(--line);
  background: var(--paper);
}
.chosen {
  width: 100%;
  color: var(--river-deep);
  font-weight: 600;
}
.others {
  justify-content: flex-end;
  margin-left: auto;
}
/* The bar is at the bottom of the screen, so its menu opens upwards. */
.others :deep(.action-menu > div) {
  top: auto;
  bottom: 100%;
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

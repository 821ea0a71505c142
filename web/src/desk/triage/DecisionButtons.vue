<script setup lang="ts">
import type { Suggestion } from '../../api/types'
import KeyCap from '../../ui/KeyCap.vue'
import { named } from '../../words/words'
import type { Choices } from './choices'
import { findUsualLead } from './leads'
import { useTriage } from './state'
import { t } from './words'

/** The buttons of the bar that decide the open report, or the ticked ones. */
defineProps<{ choices: Choices }>()
const { queue, decisions } = useTriage()

function describeLead({ category, lead }: Suggestion): string {
  const usual = findUsualLead({ code: category, department: lead }, undefined, queue.page?.learned_leads)
  const name = decisions.lead?.name ?? (usual && named(queue.names, usual))
  return name ? t.goesTo(name) : t.noLead
}
</script>

<template>
  <p v-if="queue.ticked.length" class="chosen" role="status">{{ t.selected(queue.ticked.length) }}</p>
  <div class="likely wrap" role="group" :aria-label="t.suggested">
    <button
      v-for="(suggestion, index) in choices.suggestions"
      :key="suggestion.category"
      type="button"
      class="button suggestion"
      :class="{ main: choices.isConfident && !index }"
      :title="t.suggestedHow"
      @click="choices.classify(suggestion.category)"
    >
      <span>
        {{ named(queue.names, suggestion.category) }}
        <small>{{ describeLead(suggestion) }}</small>
      </span>
      <KeyCap :of="`${index + 1}`" />
    </button>
    <button
      v-if="choices.streetOffice && !decisions.lead"
      type="button"
      class="button suggestion"
      @click="choices.giveToStreet"
    >
      <span>
        {{ t.giveTo(choices.streetOffice.name) }}
        <small>{{ choices.streetCategory ? named(queue.names, choices.streetCategory) : t.thenCategory }}</small>
      </span>
      <KeyCap of="p" />
    </button>
    <button
      type="button"
      class="button"
      :class="choices.isConfident ? 'plain' : 'main'"
      @click="choices.openDialog('category')"
    >
      {{ choices.suggestions.length ? t.more : t.choose }}
      <KeyCap of="enter" />
    </button>
  </div>
  <div class="others wrap">
    <button v-if="decisions.lead" type="button" class="button plain" @click="choices.openDialog('lead')">
      {{ t.ledBy(decisions.lead.name) }}
      <KeyCap of="l" />
    </button>
    <button v-if="queue.ticked.length > 1" type="button" class="button plain" @click="choices.startMerge">
      {{ t.mergeSelected }}
      <KeyCap of="m" />
    </button>
    <button v-if="choices.canAsk" type="button" class="button plain" @click="choices.openDialog('question')">
      {{ t.ask }}
      <KeyCap of="a" />
    </button>
  </div>
</template>

<style scoped>
.chosen {
  width: 100%;
  color: var(--river-deep);
  font-weight: 600;
}
.likely {
  align-items: flex-end;
}
.suggestion {
  min-height: 3.25rem;
  line-height: 1.4;
  text-align: left;
}
small {
  display: block;
  font-size: var(--size-s);
  font-weight: 400;
}
.others {
  flex: 1 0 auto;
  justify-content: flex-end;
}
.plain {
  padding: 0 var(--gap-2);
  white-space: nowrap;
}
</style>

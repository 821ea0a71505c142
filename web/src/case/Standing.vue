<script setup lang="ts">
import { computed } from 'vue'
import type { CaseView } from '../api/types'
import { t as forms } from '../desk/forms/words'
import { words } from '../words/words'
import { decisiveOf, scoreOf, type Line } from './story'
import Told from './Told.vue'
import { t } from './words'

/** Why a case stands where it does: how it ended, why it was sent back, or the result that is to be judged. */
const props = defineProps<{ view: CaseView; lines: Line[] }>()

const line = computed(() => decisiveOf(props.lines, props.view.state))
const isSentBack = computed(() => !!line.value && line.value.step !== 'work_order.completed')
const ending = computed(() => {
  const { state, refusal, lawful_channel: channel, cancelled_for: cause, closure, score, resolved } = props.view
  if (state === 'refused')
    return [t.refused(forms.values.reason![refusal!]!), t.askInstead(forms.values.channel![channel!]!)]
  if (state === 'cancelled') return [t.cancelled[cause!]]
  if (state === 'merged') return [t.merged]
  if (score) return [`${resolved ? words.solved : words.notSolved} · ${scoreOf(score)}`]
  return closure ? [t.closures[closure]] : []
})
const isAsked = computed(() => !props.view.mine && !!props.view.question && props.view.answer == null)
</script>

<template>
  <section v-if="ending.length" class="standing">
    <p v-for="each in ending" :key="each">{{ each }}</p>
    <p v-if="view.state === 'merged'"><a :href="`/cases/${view.main_id ?? view.master_id}`">{{ t.openMaster }}</a></p>
  </section>
  <section v-else-if="line" class="standing" :class="{ back: isSentBack }">
    <p><strong>{{ isSentBack ? line.title : words.result }}</strong></p>
    <Told :line="line" />
    <p v-if="view.mine && view.state === 'answered'" class="soft">{{ t.objectNow }}</p>
    <p v-if="isSentBack && view.confidential && !line.quotes.length" class="soft">{{ t.reasonWithheld }}</p>
  </section>
  <p v-if="isAsked && !ending.length" class="standing back">{{ t.noAnswer }}</p>
</template>

<style scoped>
.standing {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--river-pale);
}
.back {
  background: var(--lantern-pale);
}
</style>

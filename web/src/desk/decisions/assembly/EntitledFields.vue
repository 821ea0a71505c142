<script setup lang="ts">
import { computed, useId } from 'vue'
import { ConveneAssemblyLimits as limits } from '../../../api/lengths'
import type { Counts } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import { contradicts, isUnfit, typedCounts, type Typed, type Who } from './entitled'
import { entitled, quorum, ruleOf } from './quorum'

/** The number entitled: that of the register, or a typed one with its reason. */
const props = defineProps<{ who: Who; registered: Counts | null }>()
const typed = defineModel<Typed>({ required: true })
const id = useId()

const isAsked = computed(() => typed.value.isTyped || !props.registered)
const counts = computed(() => (isAsked.value ? typedCounts(props.who, typed.value) : props.registered!))
const isUnusual = computed(() => !!props.registered && contradicts(counts.value, props.registered))

function startFromRegister() {
  const { n, m, reps } = props.registered!
  Object.assign(typed.value, { number: reps ?? n, officers: m ? m - reps! : '' })
}
</script>

<template>
  <template v-if="registered">
    <p>{{ registered.m ? t.inRegister(registered.reps!, registered.m - registered.reps!) : t.onRoster(registered.n!, who) }}</p>
    <label class="tick"><input v-model="typed.isTyped" type="checkbox" @change="startFromRegister"> {{ t.typeOther }}</label>
  </template>
  <p v-else class="soft">{{ who === 'representatives' ? t.noRegister : t.noRoster }}</p>
  <template v-if="isAsked">
    <div class="field"><label :for="`${id}number`">{{ t.numberOf[who] }}</label><input :id="`${id}number`" v-model.number="typed.number" class="input" type="number" min="1" required></div>
    <div v-if="who === 'representatives'" class="field"><label :for="`${id}officers`">{{ t.officers }}</label><input :id="`${id}officers`" v-model.number="typed.officers" class="input" type="number" min="0" required></div>
  </template>
  <template v-if="isUnusual">
    <div class="field"><label :for="`${id}reason`">{{ t.whyOther }}</label><textarea :id="`${id}reason`" v-model="typed.reason" class="input" required v-bind="limits.counts_reason" /></div>
    <label class="tick"><input v-model="typed.confirmed" type="checkbox" required> {{ t.confirmOther }}</label>
  </template>
  <p v-if="isUnfit(who, typed, registered)" class="fault">{{ t.fewRepresentatives }}</p>
  <p v-else-if="entitled(counts)" role="status">{{ t.entitled(entitled(counts), quorum(ruleOf(who), counts), who) }} {{ t.published }}</p>
</template>

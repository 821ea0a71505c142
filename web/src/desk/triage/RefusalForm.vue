<script setup lang="ts">
import { ref } from 'vue'
import type { RefuseCase } from '../../api/types'
import KeyCap from '../../ui/KeyCap.vue'
import { t } from './words'

/** 不予受理: why, and which office is responsible. A figure chooses the reason, and with it the office that it usually leads to. */
const emit = defineEmits<{ refuse: [body: RefuseCase] }>()

type Reason = RefuseCase['reason']

const USUAL: Record<Reason, RefuseCase['channel']> = {
  in_court: 'court',
  in_arbitration: 'arbitration',
  discipline: 'discipline_inspection',
  petition_under_way: 'petition_office',
  other_district: 'hotline_12345',
  not_public: 'legal_aid',
}
const reasons = Object.keys(USUAL) as Reason[]
const reason = ref(reasons[0]!)
const channel = ref(USUAL[reason.value])

function choose(chosen: Reason) {
  reason.value = chosen
  channel.value = USUAL[chosen]
}

function press(event: KeyboardEvent) {
  const chosen = reasons[Number(event.key) - 1]
  if (!chosen || (event.target as Element).matches('select')) return
  choose(chosen)
  document.getElementById(`reason-${chosen}`)?.focus()
}
</script>

<template>
  <form @submit.prevent="emit('refuse', { reason, channel })" @keydown="press">
    <fieldset>
      <legend class="label">{{ t.reason }}</legend>
      <div class="reasons">
        <label v-for="(each, index) in reasons" :key="each">
          <input :id="`reason-${each}`" class="unseen" type="radio" name="reason" :value="each" :checked="each === reason" :autofocus="!index" @change="choose(each)">
          <span class="button">{{ t.reasons[each] }} <kbd>{{ index + 1 }}</kbd></span>
        </label>
      </div>
    </fieldset>
    <div class="field">
      <label for="channel">{{ t.lawfulChannel }}</label>
      <select id="channel" v-model="channel" class="input">
        <option v-for="(name, value) in t.lawfulChannels" :key="value" :value="value">{{ name }}</option>
      </select>
      <p class="soft">{{ t.refuseHow }}</p>
    </div>
    <button class="button main">{{ t.refuse }} <KeyCap of="enter" /></button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
.reasons {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr 1fr;
}
.reasons .button {
  justify-content: space-between;
  width: 100%;
}
</style>

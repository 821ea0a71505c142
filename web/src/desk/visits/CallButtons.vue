<script setup lang="ts">
import { Phone } from '@lucide/vue'
import { ref } from 'vue'
import { useAction } from '../../api/action'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys, type Shortcut } from '../../ui/keys'
import ActionGroup from '../../ui/layout/ActionGroup.vue'
import { t } from './words'

interface Contact {
  name?: string | null
  phone?: string | null
}

/** The buttons and keys of a call: the reporter's number, a score, and the other outcomes. The slot holds more of those. */
const props = defineProps<{
  /** Asks for the number. Without it, there is nobody to ring. */
  reveal: (() => Promise<Contact>) | undefined
  mayRate: boolean
  mayObject: boolean
  mayRetry: boolean
  /** The words of a procedure that asks about the service, not whether something is solved. */
  own?: { rate?: string | undefined; object?: string | undefined } | null | undefined
  disabled: boolean
}>()
const emit = defineEmits<{ rate: [score: number]; object: []; noAnswer: [] }>()

const SCORES = [5, 4, 3, 2, 1]
const contact = ref<Contact>()
const revealing = useAction()
const showNumber = () => revealing.run(async () => (contact.value ??= await props.reveal?.()))

/** Return false for the second click of a double click, which would act on the next case. */
const isFirstClick = (event: MouseEvent) => event.detail <= 1

/** A key records the outcome of a call, so it works only once the number has been shown. */
const outcomeKey = (keys: string[], name: () => string, handler: Shortcut['handler']): Shortcut => ({
  keys,
  name,
  handler: key => contact.value && !props.disabled && handler(key),
})
useKeys([
  { keys: ['t'], name: () => t.call, handler: () => void showNumber() },
  outcomeKey(
    [...'12345'],
    () => t.scoreKey,
    key => props.mayRate && emit('rate', Number(key)),
  ),
  outcomeKey(
    ['n'],
    () => props.own?.object ?? t.notSolved,
    () => props.mayObject && emit('object'),
  ),
  outcomeKey(
    ['0'],
    () => t.nobody,
    () => props.mayRetry && emit('noAnswer'),
  ),
])
</script>

<template>
  <div v-if="contact" class="contact" role="status">
    <p class="soft">{{ t.calling(contact.name ?? '') }}</p>
    <a v-if="contact.phone" :href="`tel:${contact.phone}`">{{ contact.phone }}</a>
    <p v-else>{{ t.noPhone }}</p>
  </div>
  <ActionGroup v-else-if="reveal" :label="t.callHow">
    <button type="button" class="button main" :disabled="revealing.busy" @click="showNumber">
      <Phone />
      {{ t.call }}
      <KeyCap of="t" />
    </button>
  </ActionGroup>
  <ActionGroup v-if="mayRate" :label="own?.rate ?? t.solved">
    <button
      v-for="score in SCORES"
      :key="score"
      type="button"
      class="button"
      :disabled="disabled"
      @click="isFirstClick($event) && emit('rate', score)"
    >
      {{ t.scores[score - 1] }}
      <KeyCap v-if="reveal" :of="String(score)" />
    </button>
  </ActionGroup>
  <ActionGroup :label="t.otherOutcomes">
    <button v-if="mayObject" type="button" class="button" :disabled="disabled" @click="emit('object')">
      {{ own?.object ?? t.notSolved }}
      <KeyCap v-if="reveal" of="n" />
    </button>
    <button
      v-if="mayRetry"
      type="button"
      class="button"
      :disabled="disabled"
      @click="isFirstClick($event) && emit('noAnswer')"
    >
      {{ t.nobody }}
      <KeyCap v-if="reveal" of="0" />
    </button>
    <slot />
  </ActionGroup>
  <ErrorMessage :error="revealing.error" />
</template>

<style scoped>
.contact a {
  display: block;
  margin-top: var(--gap-1);
  font-size: var(--size-l);
  font-variant-numeric: tabular-nums;
  font-weight: 650;
  line-height: var(--touch);
}
</style>

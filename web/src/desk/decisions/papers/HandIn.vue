<script setup lang="ts">
import { nextTick, ref } from 'vue'
import { useAction } from '../../../api/action'
import { Problem } from '../../../api/call'
import { api } from '../../../api/client'
import { CorrectHandInLimits, HomeSearchLimits } from '../../../api/lengths'
import { url } from '../../../api/routes'
import type { VoteView } from '../../../api/types'
import { uuid } from '../../../lib/uuid'
import ErrorMessage from '../../../ui/ErrorMessage.vue'
import { find, type Matches, type OnRoll } from '../onRoll'
import { t } from './words'

/** Register the envelopes that come in: type the address, Enter finds the flat on the roll, Enter registers it. */
const props = defineProps<{ vote: VoteView }>()
const emit = defineEmits<{ registered: [] }>()
const address = ref('')
const channel = ref<'paper' | 'counter'>('paper')
const found = ref<Matches | null>(null)
const notice = ref('')
const sending = useAction()
const field = ref<HTMLInputElement>()
const list = ref<HTMLElement>()
/** Whose envelope was registered last, or was there before: it may belong to somebody else. */
const last = ref<OnRoll | null>(null)
const reason = ref('')
/** Pressed again after a time-out, an envelope is still registered once. */
let pending = { id: '', key: '' }

/** Where each adult votes, a flat has several entries. */
const labelOf = ({ name, electors }: OnRoll): string =>
  props.vote.roll_kind === 'adults' ? `${name} ${electors}` : name

const run = (action: () => Promise<void>) =>
  sending.run(() => {
    notice.value = ''
    return action()
  })

async function search() {
  await run(async () => void (found.value = await find(props.vote, address.value.trim())))
  await nextTick()
  list.value?.querySelector('button')?.focus()
}

async function register(entry: OnRoll) {
  await run(async () => {
    const { id } = entry
    const sought = address.value
    if (pending.id !== id + channel.value) pending = { id: id + channel.value, key: uuid() }
    try {
      await api.post(
        url('/votes/{vote_id}/hand-ins', props.vote),
        { entitlement_id: id, channel: channel.value },
        { key: pending.key },
      )
    } catch (error) {
      last.value = error instanceof Problem && error.code === 'participated' ? entry : null
      throw last.value ? new Error(t.hasVoted(labelOf(entry))) : error
    }
    last.value = entry
    pending.id = ''
    ;[notice.value, found.value] = [t.registered(labelOf(entry)), null]
    // A quick clerk has typed the next address by now.
    if (address.value === sought) address.value = ''
    emit('registered')
  })
  field.value?.focus()
}

const undo = () =>
  run(async () => {
    const { id } = last.value!
    await api.post(url('/votes/{vote_id}/hand-ins/corrections', props.vote), {
      entitlement_id: id,
      reason: reason.value,
    })
    ;[last.value, reason.value, notice.value] = [null, '', t.undone(labelOf(last.value!))]
    emit('registered')
  })
</script>

<template>
  <section>
    <h3>{{ t.handIn }}</h3>
    <fieldset class="ways">
      <legend class="soft">{{ t.how }}</legend>
      <label v-for="(name, key) in t.channels" :key="key"><input v-model="channel" class="unseen" type="radio" name="channel" :value="key"><span class="button">{{ name }}</span></label>
    </fieldset>
    <form role="search" @submit.prevent="search">
      <input ref="field" v-model="address" class="input" type="search" :aria-label="t.address" :placeholder="t.address" v-bind="HomeSearchLimits.address" autocomplete="off" required>
      <button class="button main" :disabled="sending.busy">{{ t.find }}</button>
    </form>
    <p v-if="notice" class="told" role="status">{{ notice }}</p>
    <ErrorMessage :error="sending.error" />
    <details v-if="last" :key="last.id">
      <summary>{{ t.wrong(labelOf(last)) }}</summary>
      <form @submit.prevent="undo">
        <input v-model="reason" class="input" :aria-label="t.why" :placeholder="t.why" v-bind="CorrectHandInLimits.reason" required>
        <button class="button" :disabled="sending.busy">{{ t.undo }}</button>
      </form>
    </details>
    <p v-if="found && !found.items.length && !found.hasMore" role="status">{{ t.notFound }}</p>
    <ul v-else-if="found?.items.length" ref="list">
      <li v-for="each in found.items" :key="each.id">
        <span><strong>{{ each.name }}</strong> <span class="soft">{{ each.electors }}</span></span>
        <button type="button" class="button" :disabled="sending.busy" :aria-label="`${t.register} ${labelOf(each)}`" @click="register(each)">{{ t.register }}</button>
      </li>
    </ul>
    <p v-if="found?.hasMore" class="soft">{{ t.more }}</p>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--gap-4);
  max-width: 44rem;
}
h3 {
  margin: 0;
  font-size: var(--size-l);
}
.ways {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
form {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: 1fr auto;
}
li {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-4);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
summary {
  margin-bottom: var(--gap-2);
  cursor: pointer;
}
.told {
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--river-pale);
  color: var(--river-deep);
  font-weight: 600;
}
</style>

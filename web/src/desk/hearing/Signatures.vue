<script setup lang="ts">
import { computed, ref } from 'vue'
import { attempt } from '../../api/attempt'
import { api } from '../../api/client'
import { SignMinutesLimits } from '../../api/lengths'
import { url } from '../../api/routes'
import type { RegistrationView } from '../../api/types'
import { uuid } from '../../outbox/ids'
import { t } from './words'

/** Who still has to sign the minutes. The window's own registrations are signed for here, as the law has it on paper. */
const props = defineProps<{ hearingId: string; people: RegistrationView[] }>()
const emit = defineEmits<{ signed: [] }>()
const refusing = ref('')
const reason = ref('')
const sending = attempt()
const left = computed(() =>
  props.people
    .filter(({ present, signed }) => present && signed === null)
    .sort((one, other) => one.seat! - other.seat!),
)

async function sign({ registration_id }: RegistrationView, signs: boolean) {
  await sending.run(async () => {
    await api.post(url('/hearings/{hearing_id}/signatures', { hearing_id: props.hearingId }), {
      key: uuid(),
      body: { registration_id, signs, ...(!signs && { reason: reason.value }) },
    })
    refusing.value = reason.value = ''
    emit('signed')
  })
}
</script>

<template>
  <section v-if="left.length" :aria-label="t.signatures">
    <h3>{{ t.signatures }}</h3>
    <p class="soft">{{ t.signaturesHow }}</p>
    <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
    <ul>
      <li v-for="each in left" :key="each.registration_id">
        <span>{{ t.seat(each.seat!) }} <span class="soft">{{ each.name ?? t.onPhone }}</span></span>
        <button v-if="each.name" type="button" class="button" :disabled="sending.busy" :aria-label="`${t.seat(each.seat!)} ${t.signs}`" @click="sign(each, true)">{{ t.signs }}</button>
        <button type="button" class="button plain" :aria-expanded="refusing === each.registration_id" :aria-label="`${t.seat(each.seat!)} ${t.refuses}`" @click="refusing = each.registration_id">{{ t.refuses }}</button>
        <form v-if="refusing === each.registration_id" @submit.prevent="sign(each, false)">
          <input v-model="reason" class="input" :aria-label="t.why" :placeholder="t.why" v-bind="SignMinutesLimits.reason" required>
          <button class="button" :disabled="sending.busy">{{ t.refuses }}</button>
        </form>
      </li>
    </ul>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--gap-2);
}
h3 {
  margin: 0;
  font-size: var(--size-l);
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--gap-2);
  padding: var(--gap-2) 0;
  border-top: 1px solid var(--line);
}
li > span {
  flex: 1;
}
form {
  display: grid;
  gap: var(--gap-2);
  width: 100%;
  grid-template-columns: 1fr auto;
}
</style>

<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { attempt } from '../../api/attempt'
import { api } from '../../api/client'
import { href } from '../../api/routes'
import type { InvitationSlip, ListedPerson, ListedStaff } from '../../api/types'
import { readPlaces, readStaff, staff } from '../staff'
import Listed from './Listed.vue'
import Slips from './Slips.vue'
import { inRequests, waitsForPassword, wasMailed } from './slips'
import { t } from './words'

/** Accounts from a list of staff: it is checked, then loaded, and then the invitation slips are printed. */
const emit = defineEmits<{ saved: [] }>()

const TIMEOUT_S = 40
const file = shallowRef<File>()
const found = shallowRef<ListedStaff>()
const isLoaded = ref(false)
const slips = shallowRef<InvitationSlip[]>([])
const progress = ref('')
const withMailed = ref(false)
const sending = attempt()
const issuing = attempt()

const count = (outcome: ListedPerson['outcome']) =>
  found.value?.people.filter(each => each.outcome === outcome).length ?? 0
const fresh = computed(() => count('new'))
const extended = computed(() => count('extended'))
const known = computed(() => count('known'))
const changing = computed(() => (isLoaded.value ? 0 : fresh.value + extended.value))
const mailed = computed(() => found.value?.people.filter(each => each.mailed).length)
const waiting = computed(() =>
  (staff.value ?? []).filter(
    each => waitsForPassword(each) && !slips.value.some(slip => slip.account_id === each.account_id),
  ),
)
const waitingMailed = computed(() => waiting.value.filter(wasMailed).length)
const toInvite = computed(() => waiting.value.filter(each => withMailed.value || !wasMailed(each)))

async function choose(event: Event) {
  file.value = (event.target as HTMLInputElement).files?.[0]
  found.value = undefined
  sending.fault = ''
  if (file.value) await send(true)
}

/** A browser says nothing when the same file is chosen again, although it may have been corrected. */
function forget(event: Event) {
  ;(event.target as HTMLInputElement).value = ''
  file.value = undefined
}

async function send(isOnlyChecked: boolean) {
  const body = new FormData()
  body.append('dry_run', String(isOnlyChecked))
  body.append('file', file.value!)
  await sending.run(async () => {
    const [answer] = await Promise.all([api.post('/staff-lists', { body, timeoutS: TIMEOUT_S }), readPlaces(true)])
    found.value = answer
    isLoaded.value = !isOnlyChecked
    if (isOnlyChecked) return
    await issue(answer.people.filter(each => each.outcome === 'new' && !each.mailed).map(each => each.account_id!))
    emit('saved')
  })
}

async function issue(ids: string[]) {
  await issuing.run(async () => {
    let made = 0
    for (const some of inRequests(ids)) {
      progress.value = t.making(made, ids.length)
      const { items } = await api.post('/invitation-slips', { body: { account_ids: some }, timeoutS: TIMEOUT_S })
      slips.value = [...slips.value, ...items]
      made += some.length
    }
  })
  progress.value = ''
  // Whoever has no slip after a failure is offered one again.
  await readStaff().catch(() => null)
}

const print = () => window.print()
void issuing.run(async () => void (await Promise.all([readStaff(), readPlaces(true)])))
</script>

<template>
  <article class="staff-file">
    <h2>{{ t.title }}</h2>
    <form @submit.prevent="send(!changing)">
      <p>{{ t.how }} <a :href="href('/staff-lists/sample')" download>{{ t.template }}</a></p>
      <div class="field">
        <label for="staff-file">{{ t.file }}</label>
        <input id="staff-file" class="input" type="file" required aria-describedby="staff-file-how" :disabled="sending.busy" @click="forget" @change="choose">
        <p id="staff-file-how" class="soft">{{ t.fileHow }}</p>
      </div>
      <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
      <template v-if="found">
        <p v-if="isLoaded" role="status">{{ t.loaded(fresh, extended) }} {{ mailed ? t.mailed(mailed) : '' }}</p>
        <p v-else role="status">{{ t.preview(fresh, extended, known) }}</p>
        <Listed :list="found" />
      </template>
      <button v-if="!found || changing" class="button main" :disabled="sending.busy">{{ changing ? t.load(changing) : t.check }}</button>
    </form>

    <section v-if="slips.length || waiting.length || progress || issuing.fault">
      <h3>{{ t.slips }}</h3>
      <p v-if="issuing.fault" class="fault" role="alert">{{ issuing.fault }}</p>
      <p v-if="progress" role="status">{{ progress }}</p>
      <template v-else>
        <template v-if="slips.length">
          <p>{{ t.slipsHow }}</p>
          <button type="button" class="button main" @click="print">{{ t.print(slips.length) }}</button>
          <Slips :slips="slips" />
        </template>
        <template v-if="waiting.length">
          <p>{{ t.waiting(waiting.length) }} <span class="soft">{{ t.againHow }}</span></p>
          <label v-if="waitingMailed"><input v-model="withMailed" type="checkbox"> {{ t.withMailed(waitingMailed) }}</label>
          <button v-if="toInvite.length" type="button" class="button" :disabled="issuing.busy" @click="issue(toInvite.map(each => each.account_id))">{{ t.again(toInvite.length) }}</button>
        </template>
      </template>
    </section>
  </article>
</template>

<style scoped>
.staff-file,
form,
section {
  display: grid;
  gap: var(--gap-4);
  grid-template-columns: minmax(0, 1fr);
}
.staff-file {
  max-width: 62rem;
  margin: 0 auto;
  padding: var(--gap-4);
}
h2 {
  font-size: var(--size-xl);
}
h3 {
  margin: 0;
  font-size: var(--size-m);
}
.staff-file > section {
  padding-top: var(--gap-4);
  border-top: 1px solid var(--line);
}
.button {
  justify-self: start;
}
</style>

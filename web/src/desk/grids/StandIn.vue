<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { AppointmentGiven, GridView } from '../../api/types'
import { nameOfCode } from '../../district/names'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { nameOf } from '../../words/words'
import { t } from './words'

/** 代管: a colleague looks after a grid for some days, beside their own. */
const props = defineProps<{ grid: GridView; grids: GridView[] }>()
const emit = defineEmits<{ done: [what: string] }>()

const who = ref('')
const first = ref('')
const last = ref('')
const sending = useAction()

/** Those who have a grid of their own, by community: neighbours first. */
const colleagues = computed(() => {
  const groups = new Map<string, { id: string; name: string }[]>()
  const own = (community: string) => Number(community !== props.grid.community)
  for (const { code, community, in_charge: charges } of [...props.grids].sort(
    (one, other) => own(one.community) - own(other.community),
  )) {
    const here = charges
      .filter(each => !each.stands_in && code !== props.grid.code)
      .map(each => ({ id: each.account_id, name: each.name }))
    groups.set(community, [...(groups.get(community) ?? []), ...here])
  }
  return [...groups].filter(([, people]) => people.length)
})
const nameOfWho = () => colleagues.value.flatMap(([, people]) => people).find(({ id }) => id === who.value)?.name ?? ''

async function arrange() {
  await sending.run(async () => {
    const { appointments } = await api.get(url('/accounts/{account_id}', { account_id: who.value }))
    const cover: AppointmentGiven = {
      roles: ['grid_worker'],
      community: props.grid.community,
      grid: props.grid.code,
      first_day: first.value,
      last_day: last.value,
    }
    await api.post(url('/accounts/{account_id}/change', { account_id: who.value }), {
      appointments: [...appointments, cover],
    })
    emit('done', t.arranged(nameOfWho(), nameOf(props.grid)))
  })
}
</script>

<template>
  <form @submit.prevent="arrange">
    <p class="soft">{{ t.arrangeHow }}</p>
    <div class="field">
      <label for="who">{{ t.who }}</label>
      <select id="who" v-model="who" class="input" required autofocus>
        <option value="" disabled>{{ t.choose }}</option>
        <optgroup v-for="[community, people] in colleagues" :key="community" :label="nameOfCode(community)">
          <option v-for="each in people" :key="each.id" :value="each.id">{{ each.name }}</option>
        </optgroup>
      </select>
    </div>
    <div class="days">
      <div class="field"><label for="first">{{ t.first }}</label><input id="first" v-model="first" class="input" type="date" required></div>
      <div class="field"><label for="last">{{ t.last }}</label><input id="last" v-model="last" class="input" type="date" :min="first" required></div>
    </div>
    <ErrorMessage :error="sending.error" />
    <button class="button main" :disabled="sending.busy">{{ t.save }}</button>
  </form>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--gap-4);
}
.days {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: 1fr 1fr;
}
</style>

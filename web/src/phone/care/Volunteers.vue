<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { AskForHelpLimits, FoundTeamLimits } from '../../api/lengths'
import type { Body, Target } from '../../api/routes'
import Person from '../../care/Person.vue'
import { t } from '../../care/words'
import { draft } from '../../forms/legacyDraft'
import { account, hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import Task from './Task.vue'
import Team from './Team.vue'

/** 志愿服务: residents ask, join and sign up; staff organise, and do the same for whoever comes to them. */
const isCarer = hasRole('grid_worker') || hasRole('clerk')
const reading = read(() => '/volunteers')
const found = reading.answer
const form = draft('help', { about: '', on: localDay(1) }, [])
const wish = form.fields
const household = ref<string | null>(null)
const person = ref<string | null>(null)
const name = ref('')
const told = ref('')
const sending = useAction()

const send = <T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>, receipt: string, then: () => void) =>
  sending.run(async () => {
    told.value = ''
    await api.post<T>(path, body)
    then()
    await reading.refresh()
    told.value = receipt
  })
const ask = () =>
  send(
    '/volunteers/tasks',
    { ...wish.value, ...(isCarer && { place: household.value ?? account.value?.grid ?? null }) },
    t.asked,
    form.clear,
  )
</script>

<template>
  <Frame :back="isCarer ? '/today' : '/'">
    <div class="stack">
      <h1>{{ t.volunteers }}</h1>
      <Person v-if="isCarer" v-model="person" v-model:household="household" :label="t.forWhom" />
      <details v-if="!hasRole('clerk') || household" class="fold">
        <summary>{{ t.ask }}</summary>
        <form class="card" @submit.prevent="ask">
          <label class="field">{{ t.askWhat }}<textarea v-model="wish.about" class="input" v-bind="AskForHelpLimits.about" required /><span class="soft">{{ t.askHow }}</span></label>
          <label class="field">{{ t.askOn }}<input v-model="wish.on" class="input" type="date" :min="localDay()" required></label>
          <button class="button main">{{ t.save }}</button>
        </form>
      </details>
      <p v-if="sending.error" class="fault" role="alert">{{ sending.error }}</p>
      <p v-else-if="told" role="status">{{ told }}</p>
      <h2>{{ t.tasks }}</h2>
      <Listing :reading="reading" :empty="!found?.tasks.length" :nothing="t.noTasks">
        <ul v-if="found?.tasks.length" class="stack"><Task v-for="each in found.tasks" :key="each.commitment_id" :shown="each" :teams="found.teams" :person="person" @changed="reading.refresh" /></ul>
      </Listing>
      <template v-if="found?.teams.length">
        <h2>{{ t.teams }}</h2>
        <ul class="stack"><Team v-for="each in found.teams" :key="each.team_id" :team="each" :person="person" @changed="reading.refresh" /></ul>
      </template>
      <form v-if="hasRole('clerk')" class="wrap" @submit.prevent="send('/volunteers/teams', { name }, t.founded, () => (name = ''))">
        <input v-model="name" class="input team" v-bind="FoundTeamLimits.name" required :aria-label="t.newTeam" :placeholder="t.newTeam">
        <button class="button">{{ t.found }}</button>
      </form>
      <a v-if="!isCarer || (hasRole('clerk') && person)" class="button" :href="`/certificate/${person ?? 'mine'}`">{{ t.certificate }}</a>
      <a v-if="hasRole('resident')" class="button" href="/party">{{ t.party }}</a>
    </div>
  </Frame>
</template>

<style scoped>
.team {
  flex: 1;
}
</style>

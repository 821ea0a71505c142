<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url, type Body, type Target } from '../../api/routes'
import type { MemberView, TeamView } from '../../api/types'
import { nameOfDweller } from '../../care/dwellers'
import { t } from '../../care/words'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/** A team. Its leader and clerks accept members; staff sign up the `person` who has asked them to. */
const { team, person } = defineProps<{ team: TeamView; person: string | null }>()
const emit = defineEmits<{ changed: [] }>()
const isCarer = hasRole('grid_worker') || hasRole('clerk')
const waiting = computed(() => team.roster?.filter(each => !each.accepted) ?? [])
const accepted = computed(() => team.roster?.filter(each => each.accepted) ?? [])
const leader = computed(() =>
  team.leads
    ? t.youLead
    : team.leader
      ? t.ledBy(nameOfDweller(team.leader))
      : (team.joined || hasRole('clerk')) && t.noLeader,
)
const sending = useAction()

const step = <T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>) =>
  sending.run(() => api.post<T>(path, body).then(() => emit('changed')))
const join = (joins: boolean) => step(url('/volunteers/teams/{team_id}/members', team), { joins, person_id: person })
const accept = (member: MemberView) =>
  step(url('/volunteers/teams/{team_id}/acceptance', team), { person_id: member.person.person_id })
const remove = (member: MemberView) =>
  confirm(t.reallyRemove(nameOfDweller(member.person))) &&
  step(url('/volunteers/teams/{team_id}/acceptance', team), { person_id: member.person.person_id, accepts: false })
</script>

<template>
  <li class="card">
    <div class="wrap">
      <div class="name"><p class="label">{{ team.name }}</p><p class="soft">{{ [t.members(team.members), leader].filter(Boolean).join(' · ') }}</p></div>
      <button v-if="isCarer ? person : !team.joined" type="button" class="button" @click="join(true)">{{ t.join }}</button>
      <button v-if="isCarer ? person : team.joined" type="button" class="button plain" @click="join(false)">{{ t.quit }}</button>
    </div>
    <p v-if="team.joined && !team.accepted" role="status">{{ team.leader ? t.awaitsLeader : t.awaitsCentre }}</p>
    <template v-if="waiting.length">
      <p class="soft">{{ t.acceptHow }}</p>
      <div v-for="each in waiting" :key="each.person.person_id" class="wrap" role="group" :aria-label="nameOfDweller(each.person)">
        <p class="name">{{ nameOfDweller(each.person) }}</p>
        <button type="button" class="button main" @click="accept(each)">{{ t.accept }}</button>
        <button type="button" class="button plain" @click="remove(each)">{{ t.decline }}</button>
      </div>
    </template>
    <details v-if="accepted.length" class="fold">
      <summary>{{ t.accepted(accepted.length) }}</summary>
      <div v-for="each in accepted" :key="each.person.person_id" class="wrap" role="group" :aria-label="nameOfDweller(each.person)">
        <p class="name">{{ nameOfDweller(each.person) }}</p>
        <p v-if="each.person.person_id === team.leader?.person_id" class="soft">{{ t.leader }}</p>
        <template v-else>
          <button v-if="hasRole('clerk')" type="button" class="button plain" @click="step(url('/volunteers/teams/{team_id}/leader', team), { person_id: each.person.person_id })">{{ t.makeLeader }}</button>
          <button type="button" class="button plain" @click="remove(each)">{{ t.remove }}</button>
        </template>
      </div>
    </details>
    <ErrorMessage :error="sending.error" />
  </li>
</template>

<style scoped>
.name {
  flex: 1 1 5rem;
}
.fold > .wrap {
  min-height: var(--touch);
}
</style>

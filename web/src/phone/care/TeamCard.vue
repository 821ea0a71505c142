<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url, type Body, type Target } from '../../api/routes'
import type { MemberView, TeamView } from '../../api/types'
import { describeResident } from '../../care/residents'
import { t } from '../../care/words'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'

/** A volunteer team. Its leader and clerks accept members; staff act on behalf of `person`. */
const { team, person } = defineProps<{ team: TeamView; person: string | null }>()
const emit = defineEmits<{ changed: [] }>()
const isCareStaff = hasRole('grid_worker') || hasRole('clerk')
const applicants = computed(() => team.roster?.filter(each => !each.accepted) ?? [])
const members = computed(() => team.roster?.filter(each => each.accepted) ?? [])
const leaderLabel = computed(() => {
  if (team.leads) return t.youLead
  if (team.leader) return t.ledBy(describeResident(team.leader))
  return team.joined || hasRole('clerk') ? t.noLeader : ''
})
const sending = useAction()

const sendChange = <T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>) =>
  sending.run(() => api.post<T>(path, body).then(() => emit('changed')))
const setMembership = (joins: boolean) =>
  sendChange(url('/volunteers/teams/{team_id}/members', team), { joins, person_id: person })
const accept = (member: MemberView) =>
  sendChange(url('/volunteers/teams/{team_id}/acceptance', team), { person_id: member.person.person_id })
const makeLeader = (member: MemberView) =>
  sendChange(url('/volunteers/teams/{team_id}/leader', team), { person_id: member.person.person_id })

async function remove(member: MemberView) {
  if (!confirm(t.reallyRemove(describeResident(member.person)))) return
  await sendChange(url('/volunteers/teams/{team_id}/acceptance', team), {
    person_id: member.person.person_id,
    accepts: false,
  })
}
</script>

<template>
  <li class="card">
    <div class="wrap">
      <div class="name">
        <p class="label">{{ team.name }}</p>
        <p class="soft">{{ [t.members(team.members), leaderLabel].filter(Boolean).join(' · ') }}</p>
      </div>
      <button v-if="isCareStaff ? person : !team.joined" type="button" class="button" @click="setMembership(true)">
        {{ t.join }}
      </button>
      <button
        v-if="isCareStaff ? person : team.joined"
        type="button"
        class="button plain"
        @click="setMembership(false)"
      >
        {{ t.quit }}
      </button>
    </div>
    <p v-if="team.joined && !team.accepted" role="status">{{ team.leader ? t.awaitsLeader : t.awaitsCentre }}</p>
    <template v-if="applicants.length">
      <p class="soft">{{ t.acceptHow }}</p>
      <div
        v-for="applicant in applicants"
        :key="applicant.person.person_id"
        class="wrap"
        role="group"
        :aria-label="describeResident(applicant.person)"
      >
        <p class="name">{{ describeResident(applicant.person) }}</p>
        <button type="button" class="button" @click="accept(applicant)">{{ t.accept }}</button>
        <button type="button" class="button plain" @click="remove(applicant)">{{ t.decline }}</button>
      </div>
    </template>
    <details v-if="members.length" class="fold">
      <summary>{{ t.accepted(members.length) }}</summary>
      <div
        v-for="member in members"
        :key="member.person.person_id"
        class="wrap"
        role="group"
        :aria-label="describeResident(member.person)"
      >
        <p class="name">{{ describeResident(member.person) }}</p>
        <p v-if="member.person.person_id === team.leader?.person_id" class="soft">{{ t.leader }}</p>
        <template v-else>
          <button v-if="hasRole('clerk')" type="button" class="button plain" @click="makeLeader(member)">
            {{ t.makeLeader }}
          </button>
          <button type="button" class="button plain" @click="remove(member)">{{ t.remove }}</button>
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

<script setup lang="ts">
import { computed } from 'vue'
import type { ElectionDesk } from '../../api/types'
import ObjectionForm from '../../decisions/objections/ObjectionForm.vue'
import Objections from '../../decisions/objections/Objections.vue'
import OwnObjectionForm from '../../decisions/objections/OwnObjectionForm.vue'
import { openTargets } from '../../decisions/objections/targets'
import { hasRole } from '../../session/session'
import Fold from '../../ui/Fold.vue'
import type { Round } from '../election'
import { t } from './words'

/** A round's objections and complaints. Residents file their own, and clerks those that are made in person. */
const props = defineProps<{ election: ElectionDesk; round: Round; isClerk: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const vote = computed(() => props.round.vote)
</script>

<template>
  <Objections
    v-if="vote.objections.length"
    :vote="vote"
    :workflow="round.workflow"
    :presides="election.presides"
    @answered="emit('changed')"
  />
  <div v-if="openTargets(vote).length && (isClerk || hasRole('resident'))">
    <template v-for="about in openTargets(vote)" :key="about">
      <Fold v-if="isClerk" :label="t.inPerson[about]">
        <ObjectionForm :id="vote.vote_id" :to="about" @taken="emit('changed')" />
      </Fold>
      <OwnObjectionForm v-else :vote="vote" :about="about" @sent="emit('changed')" />
    </template>
  </div>
</template>

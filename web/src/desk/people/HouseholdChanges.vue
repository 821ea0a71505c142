<script setup lang="ts">
import { computed, ref } from 'vue'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import type { RegisterUpdateView } from '../../api/types'
import { describeDetails, describeState, joinParts, listHouseholdRows, updateTitle } from '../../care/updates/updates'
import { t } from '../../care/updates/words'
import { formatDateTime } from '../../time/format'
import PageSection from '../../ui/layout/PageSection.vue'
import Listing from '../../ui/Listing.vue'
import Tag from '../../ui/Tag.vue'
import DecisionForm from '../updates/DecisionForm.vue'

/** A household's updates of the register, with the means to undo them or to answer their questions. */
const { household } = defineProps<{ household: string }>()
const emit = defineEmits<{ changed: [message: string] }>()

const query = useListQuery(url('/register-updates', { household }))
const updates = computed(() => query.data.value?.items ?? [])
const openUpdateId = ref('')

const describeDecision = ({ settled_at, settled_by, reason }: RegisterUpdateView) =>
  joinParts(settled_by, settled_at && formatDateTime(settled_at), reason)

function onChanged(message: string) {
  openUpdateId.value = ''
  emit('changed', message)
}
</script>

<template>
  <PageSection v-if="updates.length" :heading="t.history">
    <Listing :query="query" :empty="false" :empty-text="t.none">
      <ol>
        <li v-for="update in updates" :key="update.update_id">
          <p class="wrap">
            <strong>{{ updateTitle(update.details) }}</strong>
            <Tag :tone="update.state === 'waiting' ? 'wait' : undefined">{{ describeState(update) }}</Tag>
          </p>
          <p class="user-text">{{ describeDetails(update.details) }}</p>
          <p v-for="row in listHouseholdRows(update)" :key="row[0]" class="user-text">{{ joinParts(...row) }}</p>
          <p class="soft user-text">{{ describeDecision(update) }}</p>
          <DecisionForm
            v-if="openUpdateId === update.update_id"
            :update="update"
            :step="update.state === 'waiting' ? 'correct' : 'undo'"
            @done="onChanged(t.states[$event.state])"
            @cancel="openUpdateId = ''"
          />
          <button
            v-else-if="update.state === 'confirmed'"
            type="button"
            class="button"
            @click="openUpdateId = update.update_id"
          >
            {{ t.undo }}
          </button>
          <template v-else-if="update.state === 'waiting' && update.is_question">
            <p>{{ t.questions[update.details.kind] }}</p>
            <button type="button" class="button" @click="openUpdateId = update.update_id">{{ t.answer }}</button>
          </template>
          <a v-else-if="update.state === 'waiting'" :href="`/desk#register_update/${update.update_id}`">
            {{ t.title }}
          </a>
        </li>
      </ol>
    </Listing>
  </PageSection>
</template>

<style scoped>
li {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--hair);
}
li > .button {
  margin-top: var(--gap-2);
}
</style>

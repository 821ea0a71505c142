<script setup lang="ts">
import { computed, ref } from 'vue'
import { useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { RegisterUpdateView, UpdateDetails } from '../../api/types'
import { describeDetails, describeState, joinParts, listHouseholdRows, updateTitle } from '../../care/updates/updates'
import { t } from '../../care/updates/words'
import { formatDateTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import DecisionForm from '../updates/DecisionForm.vue'
import HouseholdChangeForm from './HouseholdChangeForm.vue'

/** The changes that a clerk can enter for a whole household, and the list of its updates. */
const { household, hasResidents } = defineProps<{ household: string; hasResidents: boolean }>()
const emit = defineEmits<{ changed: [] }>()

const query = useListQuery(url('/register-updates', { household }), undefined, { isPrivate: true })
const updates = computed(() => query.data.value?.items ?? [])
const kinds = computed((): UpdateDetails['kind'][] =>
  hasResidents ? ['household_move', 'sale', 'new_head', 'door_number'] : ['sale', 'door_number'],
)
const openKind = ref<UpdateDetails['kind']>()
const openUpdateId = ref('')
const notice = ref('')

const describeDecision = ({ settled_at, settled_by, reason }: RegisterUpdateView) =>
  joinParts(settled_by, settled_at && formatDateTime(settled_at), reason)

function onChanged(message: string) {
  openKind.value = undefined
  openUpdateId.value = ''
  notice.value = message
  void query.refresh()
  emit('changed')
}
</script>

<template>
  <section class="stack">
    <h3>{{ t.history }}</h3>
    <HouseholdChangeForm
      v-if="openKind"
      :key="openKind"
      :household="household"
      :kind="openKind"
      @done="onChanged(t.entered)"
      @cancel="openKind = undefined"
    />
    <template v-else>
      <div class="wrap">
        <button v-for="kind in kinds" :key="kind" type="button" class="button" @click="openKind = kind">
          {{ t.kinds[kind] }}
        </button>
      </div>
      <p v-if="notice" role="status">{{ notice }}</p>
    </template>
    <Listing v-if="updates.length" :query="query" :empty="false" :empty-text="t.none">
      <ol>
        <li v-for="update in updates" :key="update.update_id">
          <strong>{{ joinParts(updateTitle(update.details), describeState(update)) }}</strong>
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
  </section>
</template>

<style scoped>
h3 {
  margin: 0;
  font-size: var(--size-l);
}
li {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
.wrap .button,
li > .button {
  width: auto;
}
</style>

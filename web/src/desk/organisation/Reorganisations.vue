<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Tag from '../../ui/Tag.vue'
import PlanEditor from './PlanEditor.vue'
import Reorganisation from './Reorganisation.vue'
import { t } from './words'

/** Shows the list, one reorganisation or its plan, when `chosen` is `[]`, `[id]` or `[id, 'plan']`. */
const { chosen } = defineProps<{ chosen: string[] }>()
const emit = defineEmits<{ choose: [segments: string[]] }>()
const NEW = 'new'
const reorganisationsQuery = useQuery(() => '/reorganisations/files')
const id = computed(() => chosen[0] ?? '')

function show(selectedId: string) {
  void reorganisationsQuery.refresh()
  emit('choose', selectedId ? [selectedId] : [])
}
</script>

<template>
  <PlanEditor v-if="id === NEW || chosen[1]" :id="id === NEW ? '' : id" :key="id" @close="show" />
  <Reorganisation v-else-if="id" :id="id" :key="id" @edit="emit('choose', [id, 'plan'])" @drafted="show" />
  <div v-else class="stack">
    <header class="wrap apart">
      <h2>{{ t.parts.reorganisations }}</h2>
      <button v-if="hasRole('dispatcher')" type="button" class="button main" @click="emit('choose', [NEW])">
        {{ t.draft }}
      </button>
    </header>
    <Listing :query="reorganisationsQuery" :empty="!reorganisationsQuery.data.value?.items.length" :empty-text="t.none">
      <ul class="stack">
        <li v-for="item in reorganisationsQuery.data.value?.items" :key="item.reorganisation_id" class="card">
          <div class="wrap apart">
            <button type="button" class="button plain" @click="show(item.reorganisation_id)">{{ item.title }}</button>
            <p class="wrap">
              <Tag v-if="item.handover_overdue" tone="late">{{ t.overdue(item.handover_overdue) }}</Tag>
              <span class="soft">{{ t.effective(formatFullDate(item.in_force_on ?? item.effective_on)) }}</span>
              <Tag :tone="item.in_force_on ? 'good' : 'wait'">{{ t.states[item.state] }}</Tag>
            </p>
          </div>
        </li>
      </ul>
    </Listing>
  </div>
</template>

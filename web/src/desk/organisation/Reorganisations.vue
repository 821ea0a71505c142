<script setup lang="ts">
import { computed } from 'vue'
import { read } from '../../api/answers'
import { hasRole } from '../../session/session'
import { formatFullDate } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Plan from './Plan.vue'
import Reorganisation from './Reorganisation.vue'
import { t } from './words'

/** The reorganisations, one of them, or the plan of one. `chosen` is its id, and `plan` while that is edited. */
const { chosen } = defineProps<{ chosen: string[] }>()
const emit = defineEmits<{ choose: [what: string[]] }>()
const NEW = 'new'
const reading = read(() => '/reorganisations/files')
const id = computed(() => chosen[0] ?? '')

function show(one: string) {
  void reading.refresh()
  emit('choose', one ? [one] : [])
}
</script>

<template>
  <Plan v-if="id === NEW || chosen[1]" :id="id === NEW ? '' : id" :key="id" @left="show" />
  <Reorganisation v-else-if="id" :id="id" :key="id" @edit="emit('choose', [id, 'plan'])" @drafted="show" />
  <div v-else class="stack">
    <header class="wrap apart">
      <h2>{{ t.parts.reorganisations }}</h2>
      <button v-if="hasRole('dispatcher')" type="button" class="button main" @click="emit('choose', [NEW])">{{ t.draft }}</button>
    </header>
    <Listing :reading="reading" :empty="!reading.answer.value?.items.length" :nothing="t.none">
      <ul class="stack">
        <li v-for="each in reading.answer.value?.items" :key="each.reorganisation_id" class="card">
          <div class="wrap apart">
            <button type="button" class="button plain" @click="show(each.reorganisation_id)">{{ each.title }}</button>
            <p class="wrap">
              <span v-if="each.handover_overdue" class="tag bad">{{ t.overdue(each.handover_overdue) }}</span>
              <span class="soft">{{ t.effective(formatFullDate(each.in_force_on ?? each.effective_on)) }}</span>
              <span class="tag" :class="{ good: each.in_force_on }">{{ t.states[each.state] }}</span>
            </p>
          </div>
        </li>
      </ul>
    </Listing>
  </div>
</template>

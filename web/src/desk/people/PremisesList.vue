<script setup lang="ts">
import { ref } from 'vue'
import type { BuildingPremises } from '../../api/types'
import { t as facts } from '../../care/facts/words'
import PremisesForm from './PremisesForm.vue'
import { t } from './words'

/** The shops and other premises of a building. */
defineProps<{ building: string; premises: readonly BuildingPremises[] }>()
const emit = defineEmits<{ changed: [] }>()

/** The id of the entry whose form is open, or `new`. */
const editing = ref('')

function onSaved() {
  editing.value = ''
  emit('changed')
}
</script>

<template>
  <ul v-if="premises.length">
    <li v-for="entry in premises" :key="entry.premises_id">
      <PremisesForm
        v-if="editing === entry.premises_id"
        :building="building"
        :entry="entry"
        @saved="onSaved"
        @cancel="editing = ''"
      />
      <p v-else>
        <strong>{{ entry.name }}</strong>
        <span class="soft">{{ [facts.premisesUses[entry.use], entry.location].filter(Boolean).join(' · ') }}</span>
        <button
          type="button"
          class="button plain unprinted"
          :aria-label="`${t.edit} ${entry.name}`"
          @click="editing = entry.premises_id"
        >
          {{ t.edit }}
        </button>
      </p>
    </li>
  </ul>
  <p v-else class="soft">{{ t.noPremises }}</p>
  <PremisesForm v-if="editing === 'new'" :building="building" @saved="onSaved" @cancel="editing = ''" />
  <div v-else class="unprinted">
    <button type="button" class="button" @click="editing = 'new'">{{ t.addPremises }}</button>
  </div>
</template>

<style scoped>
li {
  padding: var(--gap-1) 0;
  border-top: 1px solid var(--hair);
}
li > p {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--gap-4);
  overflow-wrap: anywhere;
}
.plain {
  margin-left: auto;
}
</style>

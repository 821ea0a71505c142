<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { PersonFacts, PersonView } from '../../api/types'
import { describeFacts } from '../../care/facts/facts'
import FactsForm from './FactsForm.vue'
import { t } from './words'

/** A resident's circumstances and care needs. They load on request, because each look is logged. */
const props = defineProps<{ person: PersonView }>()
const emit = defineEmits<{ revealed: []; changed: [] }>()

const facts = ref<PersonFacts>()
const isEditing = ref(false)
const loading = useAction()

const reveal = () =>
  loading.run(async () => {
    facts.value = await api.post(url('/people/{person_id}/facts/reveal', props.person), {})
    emit('revealed')
  })

function onSaved(saved: PersonFacts) {
  facts.value = saved
  isEditing.value = false
  emit('changed')
}
</script>

<template>
  <FactsForm v-if="facts && isEditing" :person="person" :facts="facts" @saved="onSaved" @cancel="isEditing = false" />
  <div v-else>
    <dl v-if="facts">
      <div v-for="{ label, value } in describeFacts(facts)" :key="label">
        <dt class="soft">{{ label }}</dt>
        <dd>{{ value || t.none }}</dd>
      </div>
    </dl>
    <p v-else class="soft">{{ t.factsHow }}</p>
    <p v-if="loading.error" role="alert">{{ loading.error }}</p>
    <button type="button" class="button" @click="facts ? (isEditing = true) : reveal()">
      {{ facts ? t.edit : t.showFacts }}
    </button>
  </div>
</template>

<style scoped>
dl > div {
  display: grid;
  align-items: center;
  min-height: var(--touch);
  border-top: 1px solid var(--hair);
  gap: 0 var(--gap-4);
  grid-template-columns: 7rem minmax(0, 1fr);
  overflow-wrap: anywhere;
}
.button {
  margin-top: var(--gap-3);
}
</style>

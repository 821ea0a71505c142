<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { PublicOffice } from '../../api/types'
import { t as officeWords } from '../../district/offices/words'
import { hasRole } from '../../session/session'
import Sheet from '../../ui/Sheet.vue'
import { localized } from '../../words/words'
import { useChosenRow } from '../chosenRow'
import OfficeForm from './OfficeForm.vue'
import { t } from './words'

/** The phone numbers and office hours shown on residents' home page and on doorway cards. */
const props = defineProps<{ community: string }>()
const { data, refresh } = useQuery(() => url('/offices/{code}', { code: props.community }), { skipRefreshAll: true })
const offices = computed(() => (data.value ? [data.value.centre, ...data.value.grids] : []))
const editedOffice = useChosenRow(() => offices.value, 'code')
const officeTitle = ({ code, name }: PublicOffice): string =>
  code === props.community ? officeWords.centre : localized(name)

function onSaved() {
  editedOffice.value = undefined
  void refresh()
}
</script>

<template>
  <section class="card" :aria-label="t.offices">
    <div>
      <h3>{{ t.offices }}</h3>
      <p class="soft">{{ t.officesHow }}</p>
    </div>
    <ul>
      <li v-for="office in offices" :key="office.code">
        <button v-if="hasRole('clerk')" type="button" class="button plain" @click="editedOffice = office">
          {{ officeTitle(office) }}
        </button>
        <p v-else class="label">{{ officeTitle(office) }}</p>
        <p class="soft">
          {{ [office.number || t.noNumber, office.hours, office.location].filter(Boolean).join(' · ') }}
        </p>
      </li>
    </ul>
    <Sheet
      :model-value="!!editedOffice"
      :title="editedOffice ? officeTitle(editedOffice) : ''"
      @update:model-value="editedOffice = undefined"
    >
      <OfficeForm v-if="editedOffice" :office="editedOffice" @saved="onSaved" />
    </Sheet>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-2) var(--gap-4);
  grid-template-columns: repeat(auto-fill, minmax(min(14rem, 100%), 1fr));
}
.plain {
  padding: 0;
}
</style>

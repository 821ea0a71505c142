<script setup lang="ts">
import { Users } from '@lucide/vue'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import { isOpenTo } from '../../decisions/actions'
import { t } from '../../decisions/assembly/words'
import { account, hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import ItemRow from '../../ui/ItemRow.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import AssemblyObjection from './AssemblyObjection.vue'

// Lists the community's assemblies, with an objection form under each published result.

const assemblies = useListQuery(url('/assemblies', { community: account.value?.community })).data
</script>

<template>
  <PageSection v-if="assemblies?.items.length" :heading="t.kind">
    <ul class="card rows">
      <template v-for="assembly in assemblies.items" :key="assembly.assembly_id">
        <li>
          <ItemRow
            :to="`/public/assemblies/${assembly.assembly_id}`"
            :icon="Users"
            :title="assembly.title"
            :facts="[`${formatDateTime(assembly.opened_at ?? assembly.held_at)} · ${assembly.venue}`]"
            :due="t.states[assembly.state]"
          />
        </li>
        <li v-if="isOpenTo(assembly, 'object') && hasRole('resident')" class="objection">
          <AssemblyObjection :assembly-id="assembly.assembly_id" />
        </li>
      </template>
    </ul>
  </PageSection>
</template>

<style scoped>
.objection {
  padding: var(--gap-2) var(--gap-4);
}
</style>

<script setup lang="ts">
import { useListQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from '../../decisions/assembly/words'
import { account, hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import LinkCard from '../../ui/LinkCard.vue'
import AssemblyObjection from './AssemblyObjection.vue'

// Lists the community's assemblies, with an objection form under each published result.

const assemblies = useListQuery(url('/assemblies', { community: account.value?.community })).data
</script>

<template>
  <section v-if="assemblies?.items.length">
    <h2>{{ t.kind }}</h2>
    <ul class="card-list">
      <template v-for="assembly in assemblies.items" :key="assembly.assembly_id">
        <LinkCard
          :href="`/public/assemblies/${assembly.assembly_id}`"
          :title="assembly.title"
          :note="`${formatDateTime(assembly.opened_at ?? assembly.held_at)} · ${assembly.venue}`"
          :state="t.states[assembly.state]"
        />
        <li v-if="assembly.state === 'published' && hasRole('resident')">
          <AssemblyObjection :assembly-id="assembly.assembly_id" />
        </li>
      </template>
    </ul>
  </section>
</template>

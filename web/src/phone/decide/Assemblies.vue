<script setup lang="ts">
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import { t } from '../../decisions/assembly/words'
import { account, hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import LinkCard from '../../ui/LinkCard.vue'
import AssemblyObjection from './AssemblyObjection.vue'

/** The assemblies of one's community; a published result can be objected to. */
const assemblies = readList(url('/assemblies', { community: account.value?.community })).answer
</script>

<template>
  <section v-if="assemblies?.items.length">
    <h2>{{ t.kind }}</h2>
    <ul>
      <template v-for="each in assemblies.items" :key="each.assembly_id">
        <LinkCard :href="`/public/assemblies/${each.assembly_id}`" :title="each.title" :note="`${formatDateTime(each.opened_at ?? each.held_at)} · ${each.venue}`" :state="t.states[each.state]" />
        <li v-if="each.state === 'published' && hasRole('resident')"><AssemblyObjection :assembly-id="each.assembly_id" /></li>
      </template>
    </ul>
  </section>
</template>

<style scoped>
ul {
  display: grid;
  gap: var(--gap-3);
  margin-top: var(--gap-3);
}
</style>

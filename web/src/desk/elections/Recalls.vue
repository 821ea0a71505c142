<script setup lang="ts">
import { Vote } from '@lucide/vue'
import { computed } from 'vue'
import { useListQuery } from '../../api/listQuery'
import { url } from '../../api/routes'
import { voteStateLabel } from '../../decisions/words'
import ItemRow from '../../ui/ItemRow.vue'
import RecallForm from '../decisions/recall/RecallForm.vue'

/** A community's recalls, and the form with which the district starts one. */
const { community } = defineProps<{ community: string }>()
const emit = defineEmits<{ open: [id: string] }>()

const MAX_VOTES = 100
const votes = useListQuery(url('/votes', { community }), MAX_VOTES).data
const recalls = computed(() => votes.value?.items.filter(({ subject }) => subject === 'recall') ?? [])
</script>

<template>
  <ul v-if="recalls.length" class="item-rows">
    <li v-for="each in recalls" :key="each.vote_id">
      <ItemRow
        :icon="Vote"
        :to="`/desk/elections#${each.vote_id}`"
        :title="each.title"
        :facts="[voteStateLabel(each)]"
      />
    </li>
  </ul>
  <RecallForm :matter="{ title: community, text: '' }" :community="community" @done="emit('open', $event)" />
</template>

<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Todo } from '../../api/types'
import { t } from '../../care/updates/words'
import { householdLink } from '../../district/links'
import Listing from '../../ui/Listing.vue'
import type { Notice } from '../inbox/state'
import UpdateReview from './UpdateReview.vue'

/** 居民变动: loads an update that waits for the clerk. */
const { todo } = defineProps<{ todo: Todo }>()
const emit = defineEmits<{ done: [message: string, link?: Notice['link']] }>()

const query = useQuery(() => url('/register-updates', { update_id: todo.subject_id }))
const update = computed(() => query.data.value?.items[0])

/** A settled update leaves the list, so the notice leads to the page on which it can be undone. */
const onSettled = (message: string) =>
  emit('done', message, { name: t.seeHousehold, to: householdLink(update.value!.details.household) })
</script>

<template>
  <Listing :query="query" :empty="!update" :empty-text="t.gone">
    <UpdateReview v-if="update" :key="update.state" :update="update" @corrected="query.refresh" @settled="onSettled" />
  </Listing>
</template>

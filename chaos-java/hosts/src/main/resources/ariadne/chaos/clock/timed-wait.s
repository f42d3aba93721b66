# A C library calls this in place of the system call futex. Where a thread waits until a time of the
# wall clock, the kernel gets the true time for it. TimedWaits puts this behind the end of the
# library's code. x86-64. After a change:
#
#   as timed-wait.s -o timed-wait.o && objcopy -O binary -j .text timed-wait.o timed-wait.bin
#   xxd -p -c 32 timed-wait.bin >timed-wait.hex
#
# The places of its parts come first, for MachineCode.
	.text
start:	.long	which - start, wait - start
	.balign	32, 0

wait:	mov	$202, %eax
	test	$0x100, %esi		# FUTEX_CLOCK_REALTIME
	je	8f
	test	%r10, %r10		# Until when; 0 is for ever.
	je	8f
	mov	(%r10), %rax
	shr	$32, %rax		# Before 1970 or after 2106: as it is.
	mov	$202, %eax
	jne	8f
	push	%r10
	push	%rdx
	push	%r8
1:	movzbl	which(%rip), %ecx
	mov	%ecx, %r8d
	and	$1, %r8d
	shl	$5, %r8d
	lea	settings(%rip), %r11
	add	%r8, %r11
	imul	$1000000000, (%r10), %rax
	add	8(%r10), %rax
	sub	(%r11), %rax		# Without the offset.
	mov	%rax, %r8
	sub	8(%r11), %r8		# Since when the rate holds.
	jle	2f
	mov	%r8, %rax
	mulq	24(%r11)		# 1 / rate, with 32 bits behind the point.
	shrd	$32, %rdx, %rax
	add	8(%r11), %rax
2:	cmp	which(%rip), %cl	# If they changed meanwhile: once more.
	jne	1b
	xor	%edx, %edx
	test	%rax, %rax
	cmovs	%rdx, %rax
	mov	$1000000000, %ecx
	div	%rcx
	mov	(%rsp), %r8
	mov	8(%rsp), %rcx
	push	%rdx
	push	%rax
	mov	%rcx, %rdx
	mov	%rsp, %r10
	mov	$202, %eax
	syscall
	add	$24, %rsp
	pop	%rdx
	pop	%r10
	ret
8:	syscall
	ret

# As in wall-clock.s.
	.balign	32, 0x90
which:	.quad	0
	.ascii	"ARIADNE1"
	.balign	32, 0
settings:
	.fill	64, 1, 0
